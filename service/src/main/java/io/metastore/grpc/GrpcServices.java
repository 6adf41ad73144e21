package io.metastore.grpc;

import io.grpc.BindableService;
import java.util.List;

/** All gRPC services of the tenant "default", without interceptors. */
public record GrpcServices(List<BindableService> all) {}
