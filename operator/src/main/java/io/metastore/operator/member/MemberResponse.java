package io.metastore.operator.member;

import java.util.Optional;

/**
 * How a member has responded to the request for its status.
 *
 * @param report empty if it has rejected the request or has not responded in time
 * @param recovering whether it runs, but rejects requests until it has caught up with a majority
 */
public record MemberResponse(Optional<MemberReport> report, boolean recovering) {}
