package io.metastore.grpc;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.Listing;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A gRPC service that is put together method by method. Binding it fails if one is missing. */
final class ServiceTable implements BindableService {
    private final Calls calls;
    private final ServerServiceDefinition.Builder methods;

    ServiceTable(Calls calls, ServiceDescriptor service) {
        this.calls = calls;
        methods = ServerServiceDefinition.builder(service);
    }

    /**
     * @param operation the call to the node
     */
    <Q, A> ServiceTable unary(
            MethodDescriptor<Q, A> method, BiFunction<Q, Caller, CompletionStage<A>> operation) {
        return handled(method, (request, observer) -> calls.unary(request, observer, operation));
    }

    /** A unary method that may wait for other clients. */
    <Q, A> ServiceTable waiting(
            MethodDescriptor<Q, A> method, BiFunction<Q, Caller, CompletableFuture<A>> operation) {
        return handled(method, (request, observer) -> calls.waiting(request, observer, operation));
    }

    /** A unary method whose response may be too large to be in memory at once. */
    <Q, A extends Message> ServiceTable listing(
            MethodDescriptor<Q, A> method,
            BiFunction<Q, Caller, CompletionStage<Listing<A>>> operation) {
        return handled(
                method,
                (request, observer) ->
                        calls.listing(
                                request, observer, operation, new SingleMessageOutput<>(observer)));
    }

    /** A unary method that responds by itself. */
    <Q, A> ServiceTable handled(MethodDescriptor<Q, A> method, ServerCalls.UnaryMethod<Q, A> call) {
        methods.addMethod(method, ServerCalls.asyncUnaryCall(call));
        return this;
    }

    /** One request, and a stream of responses. */
    <Q, A> ServiceTable streaming(
            MethodDescriptor<Q, A> method, BiConsumer<Q, ServerCallStreamObserver<A>> call) {
        ServerCalls.ServerStreamingMethod<Q, A> start =
                (request, observer) -> call.accept(request, (ServerCallStreamObserver<A>) observer);
        methods.addMethod(method, ServerCalls.asyncServerStreamingCall(start));
        return this;
    }

    /** A stream in each direction. */
    <Q, A> ServiceTable duplex(
            MethodDescriptor<Q, A> method,
            Function<ServerCallStreamObserver<A>, StreamObserver<Q>> call) {
        ServerCalls.BidiStreamingMethod<Q, A> start =
                observer -> call.apply((ServerCallStreamObserver<A>) observer);
        methods.addMethod(method, ServerCalls.asyncBidiStreamingCall(start));
        return this;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return methods.build();
    }
}
