package io.metastore.cli.tool.connection;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.metastore.cli.tool.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Looks up names that gRPC's own resolver rejects, such as those with an underscore. */
final class HostResolver extends NameResolver {
    private static final String SCHEME = "metastore-host";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new Provider());
    }

    private final Endpoint endpoint;
    private final Args args;
    private @Nullable Listener2 listener;

    private HostResolver(Endpoint endpoint, Args args) {
        this.endpoint = endpoint;
        this.args = args;
    }

    /** The target of a channel to an endpoint. */
    static String target(Endpoint endpoint) {
        return "%s:///%s:%d".formatted(SCHEME, endpoint.host(), endpoint.port());
    }

    @Override
    public String getServiceAuthority() {
        return endpoint.toString();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        Objects.requireNonNull(args.getOffloadExecutor())
                .execute(
                        () -> {
                            var result = ResolutionResult.newBuilder().setAddressesOrError(find());
                            args.getSynchronizationContext().execute(() -> tell(result.build()));
                        });
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private void tell(ResolutionResult result) {
        if (listener != null) {
            listener.onResult2(result);
        }
    }

    private StatusOr<List<EquivalentAddressGroup>> find() {
        try {
            return StatusOr.fromValue(
                    Arrays.stream(InetAddress.getAllByName(endpoint.host()))
                            .map(address -> new InetSocketAddress(address, endpoint.port()))
                            .map(EquivalentAddressGroup::new)
                            .toList());
        } catch (UnknownHostException e) {
            return StatusOr.fromStatus(
                    Status.UNAVAILABLE
                            .withDescription("Unable to resolve host " + endpoint.host())
                            .withCause(e));
        }
    }

    private static final class Provider extends NameResolverProvider {
        @Override
        public @Nullable NameResolver newNameResolver(URI target, Args args) {
            return SCHEME.equals(target.getScheme())
                    ? new HostResolver(Endpoint.parse(target.getPath().substring(1)), args)
                    : null;
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        protected boolean isAvailable() {
            return true;
        }

        /** The lowest, so that it is never the default. */
        @Override
        protected int priority() {
            return 0;
        }
    }
}
