package io.metastore.node.index;

import io.metastore.api.EtcdError;
import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexResponse;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.ListIndexesResponse;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.command.Command;
import io.metastore.command.IndexChange;
import io.metastore.input.InvalidInputException;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposer;
import io.metastore.query.IndexedField;
import io.metastore.query.QueryException;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Adds, lists and removes the indexes of a tenant. Stages complete on the caller's executor, and
 * may fail with an {@link InvalidInputException}. Any thread.
 */
public final class IndexService {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][-_.A-Za-z0-9]{0,62}");

    /** All declarations of a tenant are one row, and part of each mark of its backup. */
    private static final int TEXT_BYTES_MAX = 512;

    private final Indexes indexes;
    private final Proposer proposer;
    private final LinearizableReads reads;
    private final IntSupplier indexesMax;

    public IndexService(
            Indexes indexes, Proposer proposer, LinearizableReads reads, IntSupplier indexesMax) {
        this.indexes = indexes;
        this.proposer = proposer;
        this.reads = reads;
        this.indexesMax = indexesMax;
    }

    /** The members build the index afterwards. */
    public CompletionStage<IndexResponse> add(AddIndexRequest request, Caller caller) {
        return caller.asRoot(request, () -> proposeAdding(request, caller));
    }

    private CompletionStage<IndexResponse> proposeAdding(AddIndexRequest request, Caller caller) {
        check(request.getIndex());
        var change = IndexChange.newBuilder().setIndex(request.getIndex());
        return propose(change.setIndexesMax(indexesMax.getAsInt()), caller);
    }

    private static void check(Index index) {
        if (!NAME.matcher(index.getName()).matches()) {
            throw new InvalidInputException(
                    "name must be up to 63 letters, digits, -, _ and dots, and begin with a letter or digit");
        }
        if (Math.max(index.getPrefix().size(), index.getFieldBytes().size()) > TEXT_BYTES_MAX) {
            throw new InvalidInputException(
                    "prefix and field may have at most %d bytes each".formatted(TEXT_BYTES_MAX));
        }
        try {
            var _ = new IndexedField(index.getField());
        } catch (QueryException wrong) {
            throw new InvalidInputException(wrong.part() + " " + wrong.reason());
        }
    }

    public CompletionStage<IndexResponse> remove(RemoveIndexRequest request, Caller caller) {
        return caller.asRoot(request, () -> proposeRemoval(request, caller));
    }

    private CompletionStage<IndexResponse> proposeRemoval(
            RemoveIndexRequest request, Caller caller) {
        if (!NAME.matcher(request.getName()).matches()) {
            throw EtcdError.INDEX_NOT_FOUND.exception();
        }
        var index = Index.newBuilder().setName(request.getName());
        return propose(IndexChange.newBuilder().setIndex(index).setRemove(true), caller);
    }

    private CompletionStage<IndexResponse> propose(IndexChange.Builder change, Caller caller) {
        Command command = caller.authored(Command.newBuilder().setIndexChange(change));
        return proposer.submit(command, caller.executor(), caller.trace())
                .thenApply(
                        index -> {
                            indexes.tick();
                            return IndexResponse.newBuilder().setIndex((Index) index).build();
                        });
    }

    public CompletionStage<ListIndexesResponse> list(ListIndexesRequest request, Caller caller) {
        Supplier<CompletionStage<ListIndexesResponse>> listing =
                () -> reads.linearizable(caller.executor(), caller.trace()).thenApply(at -> list());
        return caller.observing(request, listing);
    }

    private ListIndexesResponse list() {
        return ListIndexesResponse.newBuilder().addAllIndexes(indexes.statuses()).build();
    }
}
