package io.metastore.rest.access;

/** The name of a user or role that has been deleted. */
public record Deleted(String deleted) {}
