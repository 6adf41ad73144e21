package io.metastore.rest.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.input.Ids;
import io.metastore.input.JsonInput;
import io.metastore.node.lock.LockPageRequest;
import io.metastore.node.lock.LockPages;
import io.metastore.node.lock.LockService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.ContinueToken;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import io.metastore.rest.json.JsonContent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The paths below {@code /api/v1/locks}. Event loop. */
public final class LockEndpoints {

    private final LockService locks;
    private final LockPages pages;

    public LockEndpoints(LockService locks, LockPages pages) {
        this.locks = locks;
        this.pages = pages;
    }

    /** Locks and elections with their queues: all of them by pages, or the one with a name. */
    public CompletionStage<Reply> list(Call call) {
        Parameters parameters = call.parameters();
        ByteString name = parameters.bytes("name");
        var request =
                new LockPageRequest(
                        ContinueToken.parse(parameters.text("continue")), parameters.limit());
        return (name == null ? pages.read(request, call.caller()) : pages.read(name, call.caller()))
                .thenApply(LockJson::page);
    }

    /** Answers when the lease owns the lock. A client that leaves before gives up its place. */
    public CompletionStage<Reply> lock(Call call) {
        return call.json()
                .thenApply(LockEndpoints::request)
                .thenCompose(
                        request -> {
                            CompletableFuture<LockResponse> owned =
                                    locks.lock(request, call.caller());
                            call.exchange()
                                    .request()
                                    .response()
                                    .closeHandler(closed -> owned.cancel(false));
                            return owned;
                        })
                .thenApply(LockEndpoints::locked);
    }

    private static Reply locked(LockResponse owned) {
        return JsonReply.object(
                owned.getHeader().getRevision(),
                0,
                json -> BytesFormat.TEXT.write(json, "key", owned.getKey()));
    }

    private static LockRequest request(JsonInput input) {
        String lease = input.text("lease");
        LockRequest request =
                LockRequest.newBuilder()
                        .setName(input.requiredBytes("name"))
                        .setLease(lease == null ? 0 : Ids.parse("lease", lease))
                        .build();
        input.end();
        return request;
    }

    /** Gives a lock back. Its key is part of the answer to the request that took it. */
    public CompletionStage<Reply> unlock(Call call) {
        var request = UnlockRequest.newBuilder().setKey(call.variableBytes()).build();
        return locks.unlock(request, call.caller())
                .thenApply(unlocked -> unlocked.getHeader().getRevision())
                .thenApply(revision -> JsonReply.object(revision, 0, JsonContent.NOTHING));
    }
}
