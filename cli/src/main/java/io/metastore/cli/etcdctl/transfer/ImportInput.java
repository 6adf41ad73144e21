package io.metastore.cli.etcdctl.transfer;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.transfer.ExportedKeys.Entry;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Numbers;
import io.metastore.cli.output.GoQuote;
import io.metastore.undo.plan.PlanFile;
import io.metastore.undo.plan.RestoreCount;
import io.metastore.undo.store.Difference;
import io.metastore.undo.store.Workspace;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of an export under their new names. All are read and checked before the first is passed
 * on, so a long input waits in a file. Used once.
 */
final class ImportInput implements AutoCloseable {

    /** A key that is repeated with another value is noticed within so many. */
    private static final int AHEAD_KEYS_MAX = 100_000;

    private static final int AHEAD_BYTES_MAX = 16 << 20;
    private static final int KEY_SHOWN_BYTES_MAX = 100;

    private final Invocation call;
    private final ByteString prefix;
    private final ByteString newPrefix;
    private final PlanFile earlier;
    private final Map<ByteString, Entry> ahead = new LinkedHashMap<>();
    private long aheadBytes;
    private @Nullable Entry largest;
    private long leased;
    private String firstLeased = "";

    ImportInput(Invocation call, Workspace workspace) {
        this.call = call;
        prefix = Numbers.bytes(call.arguments().text("prefix"));
        newPrefix =
                call.arguments().isGiven("dest-prefix")
                        ? Numbers.bytes(call.arguments().text("dest-prefix"))
                        : prefix;
        earlier = new PlanFile(workspace);
    }

    void read(ExportedKeys keys) {
        keys.forEach(this::add);
        if (leased > 0) {
            call.note(
                    "Left out, because they would never expire, and may be locks: %s with a lease, such as %s. --leased-keys imports them too."
                            .formatted(RestoreCount.keys(leased), firstLeased));
        }
    }

    Optional<Entry> largest() {
        return Optional.ofNullable(largest);
    }

    /** In the order of the input. */
    void forEach(Consumer<Entry> receiver) {
        earlier.forEach(kept -> receiver.accept(entryOf(kept.before().orElseThrow())));
        ahead.values().forEach(receiver);
    }

    private void add(Entry read) {
        if (!read.key().startsWith(prefix)) {
            throw invalid(read, "the key %s does not begin with --prefix".formatted(shown(read)));
        }
        var entry =
                new Entry(
                        newPrefix.concat(read.key().substring(prefix.size())),
                        read.value(),
                        read.line(),
                        read.leased());
        if (entry.key().isEmpty()) {
            throw invalid(read, "the key would be empty without its prefix");
        }
        if (entry.leased() && !call.arguments().isOn("leased-keys")) {
            firstLeased = leased++ == 0 ? place(entry) : firstLeased;
            return;
        }
        Entry same = ahead.remove(entry.key());
        if (same != null
                && !call.arguments().isOn("overwrite")
                && !same.value().equals(entry.value())) {
            throw invalid(
                    entry,
                    "the key %s has another value in line %d; --overwrite takes the last one"
                            .formatted(shown(entry), same.line()));
        }
        largest = largest == null || entry.bytes() > largest.bytes() ? entry : largest;
        ahead.put(entry.key(), entry);
        aheadBytes += entry.bytes();
        if (ahead.size() >= AHEAD_KEYS_MAX || aheadBytes >= AHEAD_BYTES_MAX) {
            ahead.values()
                    .forEach(
                            one ->
                                    earlier.add(
                                            new Difference(
                                                    Optional.of(versionOf(one)),
                                                    Optional.empty())));
            ahead.clear();
            aheadBytes = 0;
        }
    }

    /** An export has no versions, so that field has the line. */
    static KeyValue versionOf(Entry entry) {
        return KeyValue.newBuilder()
                .setKey(entry.key())
                .setValue(entry.value())
                .setVersion(entry.line())
                .build();
    }

    static Entry entryOf(KeyValue version) {
        return new Entry(
                version.getKey(), version.getValue(), version.getVersion(), /* leased= */ false);
    }

    static CommandFailure invalid(Entry entry, String reason) {
        return new CommandFailure(ExitCode.INVALID_INPUT, reason)
                .at(ExportedKeys.SOURCE, entry.line());
    }

    static String place(Entry entry) {
        return "%s in line %d".formatted(shown(entry), entry.line());
    }

    static String shown(Entry entry) {
        return GoQuote.beginning(entry.key(), KEY_SHOWN_BYTES_MAX);
    }

    @Override
    public void close() {
        earlier.close();
    }
}
