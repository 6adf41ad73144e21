package io.metastore.rest.resource;

/** The result of an operation that has nothing to tell. */
public record Empty() {}
