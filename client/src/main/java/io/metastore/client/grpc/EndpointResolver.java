package io.metastore.client.grpc;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the addresses of the endpoints, and again whenever a connection is lost: a member may
 * have moved. Each endpoint is verified by its own name.
 */
final class EndpointResolver extends NameResolver {
    private final List<Endpoint> endpoints;
    private final Executor lookups;
    private final SynchronizationContext context;
    private @Nullable Listener2 listener;
    private boolean resolving;

    EndpointResolver(List<Endpoint> endpoints, Args args) {
        this.endpoints = endpoints;
        this.lookups = Objects.requireNonNull(args.getOffloadExecutor());
        this.context = args.getSynchronizationContext();
    }

    @Override
    public String getServiceAuthority() {
        return endpoints.get(0).authority();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        if (!resolving && listener != null) {
            resolving = true;
            lookups.execute(
                    () -> {
                        ResolutionResult result = lookUp();
                        context.execute(() -> resolved(result));
                    });
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private void resolved(ResolutionResult result) {
        resolving = false;
        if (listener != null) {
            listener.onResult2(result);
        }
    }

    /** Endpoints without an address are left out, as long as one has some. */
    private ResolutionResult lookUp() {
        List<EquivalentAddressGroup> found = new ArrayList<>();
        String failure = "";
        for (Endpoint endpoint : endpoints) {
            try {
                found.addAll(addresses(endpoint));
            } catch (UnknownHostException e) {
                failure = "unknown host: " + e.getMessage();
            }
        }
        StatusOr<List<EquivalentAddressGroup>> result =
                found.isEmpty()
                        ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(failure))
                        : StatusOr.fromValue(found);
        return ResolutionResult.newBuilder().setAddressesOrError(result).build();
    }

    /**
     * A group for each address: within one, gRPC would wait 30 s for a silent address before it
     * tries the next.
     */
    private static List<EquivalentAddressGroup> addresses(Endpoint endpoint)
            throws UnknownHostException {
        Attributes name =
                Attributes.newBuilder()
                        .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, endpoint.authority())
                        .build();
        return Arrays.stream(InetAddress.getAllByName(endpoint.host()))
                .map(address -> new InetSocketAddress(address, endpoint.port()))
                .map(address -> new EquivalentAddressGroup(address, name))
                .toList();
    }
}
