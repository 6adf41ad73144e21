package io.metastore.cli.etcdctl.transfer;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.transfer.ExportedKeys.Entry;
import io.metastore.cli.etcdctl.undo.ObjectImport;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.output.GoQuote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the keys of an export in their order, and tells how far it has come. Reads far ahead, so
 * that a mistake in a file of the usual size is found before anything is written. Objects that
 * could harm Kubernetes are passed to an {@link ObjectImport}, and come last.
 */
final class KeyImport implements ObjectImport.Writer {
    private static final int AHEAD_KEYS_MAX = 100_000;
    private static final int AHEAD_BYTES_MAX = 16 << 20;

    /** Limits of one transaction, well below the default ones of members. */
    private static final int TXN_KEYS_MAX = 50;

    private static final int TXN_BYTES_MAX = 512 << 10;
    private static final int KEY_SHOWN_BYTES_MAX = 100;

    /** After any other failure, the transaction may have been applied. */
    private static final Set<Status.Code> REJECTIONS =
            Set.of(
                    Status.Code.INVALID_ARGUMENT,
                    Status.Code.PERMISSION_DENIED,
                    Status.Code.UNAUTHENTICATED,
                    Status.Code.RESOURCE_EXHAUSTED);

    private final Invocation call;
    private final boolean overwrite;
    private final ObjectImport objects;
    private final Map<ByteString, Entry> ahead = new LinkedHashMap<>();
    private long aheadBytes;
    private final List<Entry> waiting = new ArrayList<>();
    private long waitingBytes;
    private long written;
    private long existing;
    private String lastImported = "";
    private String failed = "";

    KeyImport(Invocation call, boolean overwrite, ObjectImport objects) {
        this.call = call;
        this.overwrite = overwrite;
        this.objects = objects;
    }

    /** Returns the exit code. */
    int run(ExportedKeys keys) {
        try {
            keys.forEach(this::add);
            writeAhead();
            objects.write(this);
        } catch (CommandFailure | StatusRuntimeException e) {
            // Objects are written out of turn, so with them no line divides the written keys from
            // the others.
            report((objects.isEmpty() ? lastImported : "") + failed);
            throw e;
        }
        report("");
        return objects.isComplete() ? ExitCode.OK : ExitCode.FAILURE;
    }

    @Override
    public void put(ByteString key, ByteString value, long line) {
        var entry = new Entry(key, value, line);
        if (waiting.size() == TXN_KEYS_MAX || waitingBytes + entry.bytes() > TXN_BYTES_MAX) {
            flush();
        }
        waiting.add(entry);
        waitingBytes += entry.bytes();
    }

    @Override
    public void flush() {
        write(waiting);
        waiting.clear();
        waitingBytes = 0;
    }

    private void report(String progress) {
        objects.warnOfUnchecked();
        call.note(counts() + progress + missingObjects());
        objects.remindOfRestart();
    }

    private String counts() {
        return "%d keys written, %d existed already"
                .formatted(written + objects.written(), existing + objects.existing());
    }

    private String missingObjects() {
        return objects.missing() == 0
                ? ""
                : "; %d of Kubernetes' objects not imported".formatted(objects.missing());
    }

    private void add(Entry entry) {
        Entry earlier = ahead.remove(entry.key());
        if (earlier != null && !overwrite && !earlier.value().equals(entry.value())) {
            throw new CommandFailure(
                            ExitCode.INVALID_INPUT,
                            "the key %s has another value in line %d; --overwrite takes the last one"
                                    .formatted(shown(entry), earlier.line()))
                    .at(ExportedKeys.SOURCE, entry.line());
        }
        ahead.put(entry.key(), entry);
        aheadBytes += entry.bytes();
        if (ahead.size() >= AHEAD_KEYS_MAX || aheadBytes >= AHEAD_BYTES_MAX) {
            writeAhead();
        }
    }

    private void writeAhead() {
        for (Entry entry : ahead.values()) {
            if (!objects.offer(entry.key(), entry.value(), entry.line())) {
                put(entry.key(), entry.value(), entry.line());
            }
        }
        flush();
        ahead.clear();
        aheadBytes = 0;
    }

    /** Divides the batch if the member has lower limits. */
    private void write(List<Entry> batch) {
        if (batch.isEmpty()) {
            return;
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.forEach(entry -> txn.addSuccess(operation(entry)));
        var member = call.kv();
        try {
            count(batch, member.txn(txn.build()));
        } catch (StatusRuntimeException e) {
            if (batch.size() == 1 || !exceedsLimit(e.getStatus())) {
                failed = failure(batch, e.getStatus());
                throw e;
            }
            write(batch.subList(0, batch.size() / 2));
            write(batch.subList(batch.size() / 2, batch.size()));
        }
    }

    /** A separate transaction for each key, so that existing keys do not stop the others. */
    private RequestOp operation(Entry entry) {
        var put = PutRequest.newBuilder().setKey(entry.key()).setValue(entry.value());
        var one = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put));
        if (!overwrite) {
            var absent = Compare.newBuilder().setKey(entry.key());
            one.addCompare(absent.setTarget(CompareTarget.CREATE).setCreateRevision(0));
        }
        return RequestOp.newBuilder().setRequestTxn(one).build();
    }

    private void count(List<Entry> batch, TxnResponse response) {
        for (int i = 0; i < batch.size(); i++) {
            boolean succeeded = response.getResponses(i).getResponseTxn().getSucceeded();
            if (!objects.acknowledge(batch.get(i).key(), succeeded)) {
                written += succeeded ? 1 : 0;
                existing += succeeded ? 0 : 1;
            }
        }
        lastImported = ", up to " + place(batch.get(batch.size() - 1));
    }

    private static boolean exceedsLimit(Status status) {
        return EtcdError.REQUEST_TOO_LARGE.message().equals(status.getDescription())
                || EtcdError.TOO_MANY_OPS.message().equals(status.getDescription());
    }

    private static String failure(List<Entry> batch, Status status) {
        String keys =
                batch.size() == 1
                        ? place(batch.get(0))
                        : "the %d keys from %s on".formatted(batch.size(), place(batch.get(0)));
        return REJECTIONS.contains(status.getCode())
                ? "; the member rejected " + keys
                : "; %s may or may not have been written".formatted(keys);
    }

    private static String place(Entry entry) {
        return "%s in line %d".formatted(shown(entry), entry.line());
    }

    private static String shown(Entry entry) {
        return GoQuote.beginning(entry.key(), KEY_SHOWN_BYTES_MAX);
    }
}
