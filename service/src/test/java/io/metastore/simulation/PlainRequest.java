package io.metastore.simulation;

import io.metastore.api.EtcdError;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A request made of three functions. */
record PlainRequest<T>(
        String name,
        BiFunction<Tenant, Caller, CompletionStage<T>> call,
        BiConsumer<T, Sent> onAnswer,
        Consumer<EtcdError> onRefusal)
        implements Request<T> {
    @Override
    public CompletionStage<T> send(Tenant tenant, Executor executor) {
        return call.apply(tenant, Caller.ofMember(executor));
    }

    @Override
    public void answered(T response, Sent sent) {
        onAnswer.accept(response, sent);
    }

    @Override
    public void refused(EtcdError error, Sent sent) {
        onRefusal.accept(error);
    }

    @Override
    public String toString() {
        return name;
    }
}
