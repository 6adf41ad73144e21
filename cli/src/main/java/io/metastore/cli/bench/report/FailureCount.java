package io.metastore.cli.bench.report;

/**
 * The number of requests that failed with the same code.
 *
 * @param code name of the gRPC status code
 * @param example message of the first failure
 */
public record FailureCount(String code, long count, String example) {}
