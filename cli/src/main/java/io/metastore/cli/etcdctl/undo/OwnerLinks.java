package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.output.GoQuote;
import io.metastore.client.grpc.Failover;
import io.metastore.undo.objects.Handling.Owner;
import io.metastore.undo.objects.OwnerEdits;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.objects.WriteOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives objects their owner references after the owners are back. Controllers change these objects
 * meanwhile, and adopt some, so a reference is added to the present value. Used once.
 */
final class OwnerLinks {
    private static final int ATTEMPTS_MAX = 60;

    /**
     * @param place where the plan's file has the earlier value
     * @param kept whether the plan changes nothing else of the key
     */
    record Link(ByteString key, long place, List<Owner> owners, boolean kept) {
        Link without(Predicate<String> uids) {
            return new Link(
                    key,
                    place,
                    owners.stream().filter(owner -> !uids.test(owner.uid())).toList(),
                    kept);
        }
    }

    private final Invocation call;
    private final Past present;
    private final List<Link> links = new ArrayList<>();
    private long keptDone;
    private boolean complete = true;

    OwnerLinks(Invocation call) {
        this.call = call;
        this.present = new ClusterKeys(call, 0);
    }

    void add(Link link) {
        links.add(link);
    }

    void forgetOwners(Predicate<String> uids) {
        links.replaceAll(link -> link.without(uids));
        links.removeIf(link -> link.owners.isEmpty());
    }

    /** The keys that get only references. */
    List<ByteString> keptKeys() {
        return links.stream().filter(Link::kept).map(Link::key).toList();
    }

    /** How many of the {@link #keptKeys} have got them. */
    long keptDone() {
        return keptDone;
    }

    boolean isComplete() {
        return complete;
    }

    /**
     * Adds the references, except to the keys that were skipped, and names the objects that stay
     * without.
     */
    void write(PlanFile file, Set<ByteString> skipped) throws IOException {
        call.pause(links.isEmpty() ? 0 : WriteOrder.PAUSE_MILLIS);
        for (Link link : links) {
            if (skipped.contains(link.key)) {
                continue;
            }
            if (linkPatiently(link, file.read(link.place).before().orElseThrow())) {
                keptDone += link.kept ? 1 : 0;
            } else {
                complete = false;
                call.note(
                        GoQuote.of(link.key)
                                + " has not got its owners back, because it or one of them has changed meanwhile. Run this command again");
            }
        }
    }

    private boolean linkPatiently(Link link, KeyValue old) {
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            try {
                Outcome outcome = link(link, old);
                if (outcome != Outcome.OVERTAKEN) {
                    return outcome == Outcome.DONE;
                }
            } catch (StatusRuntimeException e) {
                if (attempt == ATTEMPTS_MAX
                        || !(Failover.isOfMember(e.getStatus()) || PlanWriter.isBusy(e))) {
                    throw new CommandFailure(
                            "some objects have not got their owners back yet: %s. Do not compact, and run this command again"
                                    .formatted(RpcErrors.message(e)));
                }
                call.disconnect();
                call.pause(1000);
            }
        }
        return false;
    }

    private enum Outcome {
        DONE,
        IMPOSSIBLE,
        OVERTAKEN
    }

    private Outcome link(Link link, KeyValue old) {
        StoredObject then = KubernetesObjects.of(old);
        KeyValue stored = present.get(link.key).orElse(KeyValue.getDefaultInstance());
        StoredObject now = KubernetesObjects.of(stored);
        if (then == null || now == null || then.isLost(now)) {
            // ReadBack reports the loss of what the plan has written.
            return link.kept ? Outcome.IMPOSSIBLE : Outcome.DONE;
        }
        List<Owner> wanted = link.without(now.owners()::contains).owners;
        List<String> uids = wanted.stream().map(Owner::uid).toList();
        if (uids.isEmpty()) {
            return Outcome.DONE;
        }
        if (!then.ownersMissingIn(now).containsAll(uids)) {
            return Outcome.IMPOSSIBLE;
        }
        KeyValue linked =
                stored.toBuilder()
                        .setValue(OwnerEdits.with(stored.getValue(), old.getValue(), uids))
                        .build();
        TxnRequest.Builder txn =
                PlanWriter.txn(List.of(new Difference(Optional.of(linked), Optional.of(stored))))
                        .toBuilder();
        // A reference to a missing owner would make Kubernetes delete the object.
        for (Owner owner : wanted) {
            KeyValue found =
                    present.get(ByteString.copyFromUtf8(owner.key()))
                            .orElse(KeyValue.getDefaultInstance());
            StoredObject object = KubernetesObjects.of(found);
            if (object == null || !object.livesAs(owner.uid())) {
                return Outcome.IMPOSSIBLE;
            }
            txn.addCompareBuilder()
                    .setKey(found.getKey())
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setCreateRevision(found.getCreateRevision());
        }
        return call.kv().txn(txn.build()).getSucceeded() ? Outcome.DONE : Outcome.OVERTAKEN;
    }
}
