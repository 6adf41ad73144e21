package io.metastore.rest.resource;

import io.metastore.api.etcdserverpb.ResponseHeader;

/** The result of a resource at a certain revision. Other results get the current one. */
public record AtRevision<T>(long revision, T data) {
    public static <T> AtRevision<T> of(ResponseHeader header, T data) {
        return new AtRevision<>(header.getRevision(), data);
    }
}
