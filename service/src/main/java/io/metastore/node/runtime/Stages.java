package io.metastore.node.runtime;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Waits for several stages. */
public final class Stages {
    private Stages() {}

    /** Asks all at once. The results have the order of the items; one failure fails them all. */
    public static <T, R> CompletionStage<List<R>> ofEach(
            List<T> items, Function<T, CompletionStage<R>> ask) {
        var asked = items.stream().map(ask).map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
    }
}
