package io.metastore.rest.routing;

import io.vertx.core.http.HttpMethod;
import java.util.HashSet;
import java.util.Set;

/**
 * A path and method of the REST interface.
 *
 * @param parameters names of the query parameters that it takes
 * @param open whether credentials do not count, so that wrong ones are no obstacle
 */
public record Route(
        HttpMethod method,
        PathTemplate path,
        Set<String> parameters,
        Endpoint endpoint,
        boolean open) {
    public Route {
        parameters = Set.copyOf(parameters);
    }

    public static Route get(String path, Endpoint endpoint, String... parameters) {
        return of(HttpMethod.GET, path, endpoint, Set.of(parameters));
    }

    public static Route put(String path, Endpoint endpoint, String... parameters) {
        return of(HttpMethod.PUT, path, endpoint, Set.of(parameters));
    }

    public static Route post(String path, Endpoint endpoint, String... parameters) {
        return of(HttpMethod.POST, path, endpoint, Set.of(parameters));
    }

    public static Route delete(String path, Endpoint endpoint, String... parameters) {
        return of(HttpMethod.DELETE, path, endpoint, Set.of(parameters));
    }

    public static Route of(
            HttpMethod method, String path, Endpoint endpoint, Set<String> parameters) {
        return new Route(method, PathTemplate.of(path), parameters, endpoint, false);
    }

    /** The same route with more parameters. */
    public Route taking(Set<String> names) {
        Set<String> all = new HashSet<>(parameters);
        all.addAll(names);
        return new Route(method, path, all, endpoint, open);
    }

    /** The same route for everybody. */
    public Route opened() {
        return new Route(method, path, parameters, endpoint, true);
    }

    /** The path as it is documented, such as {@code /kv/{key}}. */
    public String template() {
        return path.text();
    }

    /** Whether it answers to a method; where there is GET, there is HEAD. */
    boolean takes(HttpMethod asked) {
        return asked.equals(method)
                || (asked.equals(HttpMethod.HEAD) && method.equals(HttpMethod.GET));
    }
}
