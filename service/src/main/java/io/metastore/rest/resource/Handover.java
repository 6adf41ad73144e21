package io.metastore.rest.resource;

import io.metastore.message.EventLoops;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Failed;
import io.metastore.rest.exchange.Reply;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestContext;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerRequestFilter;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveContainerResponseFilter;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveResourceInfo;
import org.jboss.resteasy.reactive.server.spi.ServerMessageBodyReader;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;

/**
 * A request that has passed all rules, on its way through Quarkus REST. Event loop.
 *
 * @param path where its resource is, with a placeholder for the variable
 * @param body the record that the resource takes
 * @param status of a successful response
 */
public record Handover(Call call, String path, String variable, Object body, int status)
        implements Reply {
    private static final String KEY = Handover.class.getName();

    /** The request that a resource is called for. */
    public static Handover of(RoutingContext routing) {
        return routing.get(KEY);
    }

    @Override
    public void send(Exchange exchange) {
        // There is nothing to negotiate, and the type of a body has been checked.
        exchange.request()
                .headers()
                .remove(HttpHeaders.ACCEPT)
                .set(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON);
        exchange.routing().put(KEY, this);
        exchange.passOn();
    }

    private static RoutingContext routing(ServerRequestContext context) {
        return ((ResteasyReactiveRequestContext) context).unwrap(RoutingContext.class);
    }

    /** Quarkus REST does nothing more for the request. */
    private static void takeBack(ServerRequestContext context) {
        ((ResteasyReactiveRequestContext) context).restart(new ServerRestHandler[0]);
    }

    /**
     * Selects the resource of the route. With {@code ..} and {@code //} resolved, the path that was
     * sent could name another one, or reach one without having passed the rules.
     */
    @Provider
    @PreMatching
    public static final class Arrival implements ResteasyReactiveContainerRequestFilter {
        @Override
        public void filter(ResteasyReactiveContainerRequestContext request) {
            RoutingContext routing = routing(request.getServerRequestContext());
            Handover handover = routing.get(KEY);
            if (handover == null) {
                takeBack(request.getServerRequestContext());
                routing.next();
                return;
            }
            request.setRequestUri(URI.create(handover.path()));
            request.setEntityStream(InputStream.nullInputStream());
        }
    }

    /** Gives the resource its variable, which may be anything, even empty. */
    @Provider
    public static final class Variables implements ResteasyReactiveContainerRequestFilter {
        @Override
        public void filter(ResteasyReactiveContainerRequestContext request) {
            var context = (ResteasyReactiveRequestContext) request.getServerRequestContext();
            byte[] variable = of(routing(context)).variable().getBytes(StandardCharsets.UTF_8);
            context.setPathParamValue(0, HexFormat.of().withPrefix("%").formatHex(variable));
        }
    }

    /** Gives the resource the body that has been read within the member's limits. */
    @Provider
    @Consumes(MediaType.APPLICATION_JSON)
    public static final class Bodies implements ServerMessageBodyReader<Object> {
        @Override
        public boolean isReadable(
                Class<?> type, Type generic, ResteasyReactiveResourceInfo method, MediaType media) {
            return true;
        }

        @Override
        public boolean isReadable(
                Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
            return true;
        }

        @Override
        public Object readFrom(
                Class<Object> type, Type generic, MediaType media, ServerRequestContext context) {
            return of(routing(context)).body();
        }

        @Override
        public Object readFrom(
                Class<Object> type,
                Type generic,
                Annotation[] annotations,
                MediaType media,
                MultivaluedMap<String, String> headers,
                InputStream body) {
            throw new IllegalStateException("only a reader interceptor would lead here");
        }
    }

    /** Sends the result or the failure of a resource, as for any other route. */
    @Provider
    public static final class Departure
            implements ExceptionMapper<Throwable>, ResteasyReactiveContainerResponseFilter {
        @Override
        public Response toResponse(Throwable failure) {
            return Response.serverError().entity(failure).build();
        }

        @Override
        public void filter(
                ResteasyReactiveContainerRequestContext request,
                ContainerResponseContext response) {
            Handover handover = of(routing(request.getServerRequestContext()));
            Exchange exchange = handover.call().exchange();
            takeBack(request.getServerRequestContext());
            Reply reply =
                    response.getEntity() instanceof Throwable failure
                            ? Failed.of(exchange, failure)
                            : Resources.reply(handover.status(), response.getEntity());
            EventLoops.run(exchange.eventLoop(), () -> reply.send(exchange));
        }
    }
}
