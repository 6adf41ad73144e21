package io.metastore.cli.bench.report;

import java.util.List;

/**
 * The setup of a run, for the report.
 *
 * @param endpoints endpoints of the loaded members
 * @param rate target requests per second; 0 for as fast as possible
 */
public record LoadSetup(
        String name, List<String> endpoints, int clients, int connections, double rate) {}
