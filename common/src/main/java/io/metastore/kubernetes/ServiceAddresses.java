package io.metastore.kubernetes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the addresses and node ports that are in use. Reads the services once. One thread. */
final class ServiceAddresses {
    /** The services of one API server. */
    private static final class Services {
        final Map<String, String> byAddress = new HashMap<>();
        boolean complete = true;
        boolean visitedAll;
    }

    private final StoredObjects present;
    private final Map<String, Services> byResource = new HashMap<>();

    ServiceAddresses(StoredObjects present) {
        this.present = present;
    }

    /** Checks an object in the folder of a resource, such as {@code /registry/services/specs/}. */
    Optional<Conflict> check(
            String resource, String key, StoredObject then, @Nullable StoredObject now) {
        if (!resource.endsWith("/services/specs/")) {
            return Optional.empty();
        }
        if (!then.isReadable()) {
            return conflict("its addresses cannot be read, and may be in use");
        }
        List<String> wanted =
                then.addresses.stream()
                        .filter(address -> now == null || !now.addresses.contains(address))
                        .toList();
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Services services = byResource.computeIfAbsent(resource, this::read);
        // If the check is repeated, this service may have been written already.
        String name = key.substring(resource.length());
        String taken =
                wanted.stream()
                        .filter(
                                address ->
                                        !services.byAddress
                                                .getOrDefault(address, name)
                                                .equals(name))
                        .map(
                                address ->
                                        "%s has its %s"
                                                .formatted(
                                                        services.byAddress.get(address), address))
                        .collect(Collectors.joining(", "));
        if (!taken.isEmpty()) {
            return conflict(taken);
        }
        return services.complete
                ? Optional.empty()
                : Optional.of(
                        new Conflict(
                                Conflict.Kind.ADDRESS,
                                "not all services can be read, so its addresses may be in use",
                                !services.visitedAll));
    }

    /** The folders all of whose services have been read. */
    Set<String> completeFolders() {
        return byResource.entrySet().stream()
                .filter(folder -> folder.getValue().complete)
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    private Services read(String resource) {
        var services = new Services();
        services.visitedAll =
                present.visit(
                        resource,
                        (key, service) -> {
                            String name = key.substring(resource.length());
                            service.addresses.forEach(
                                    address -> services.byAddress.put(address, name));
                            services.complete &= service.isReadable();
                            return true;
                        });
        services.complete &= services.visitedAll;
        return services;
    }

    private static Optional<Conflict> conflict(String reason) {
        return Optional.of(new Conflict(Conflict.Kind.ADDRESS, reason));
    }
}
