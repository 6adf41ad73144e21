package io.metastore.node.maintenance;

import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.CompactionResponse;
import io.metastore.command.Command;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.Admission;
import io.metastore.node.replication.Proposer;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Compacts the history when a client asks for it. Any thread. */
public final class CompactionService {
    private final Admission admission;
    private final Proposer proposals;
    private final CompactionRunner runner;

    CompactionService(Admission admission, Proposer proposals, CompactionRunner runner) {
        this.admission = admission;
        this.proposals = proposals;
        this.runner = runner;
    }

    /**
     * Completes on the executor when the compact revision has been moved; for a physical compaction
     * when this member has also removed the old versions.
     */
    public CompletionStage<CompactionResponse> compact(CompactionRequest request, Caller caller) {
        Supplier<CompletionStage<CompactionResponse>> write = () -> propose(request, caller);
        return admission
                .admit(0, caller.executor())
                .thenCompose(admitted -> caller.asRoot(request, write));
    }

    private CompletionStage<CompactionResponse> propose(CompactionRequest request, Caller caller) {
        CompletionStage<CompactionResponse> compacted =
                proposals
                        .submit(
                                caller.authored(Command.newBuilder().setCompaction(request)),
                                caller.executor(),
                                caller.trace())
                        .thenApply(CompactionResponse.class::cast);
        if (!request.getPhysical()) {
            return compacted;
        }
        return compacted.thenCompose(
                response ->
                        runner.removed(request.getRevision())
                                .thenApplyAsync(removed -> response, caller.executor()));
    }
}
