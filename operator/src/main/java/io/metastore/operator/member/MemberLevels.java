package io.metastore.operator.member;

/**
 * What a member says about levels.
 *
 * @param applied the level of the cluster, as far as the member has applied the log
 * @param highest the highest level that its program can run at
 */
public record MemberLevels(int applied, int highest) {}
