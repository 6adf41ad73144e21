package io.metastore.cli.etcdctl.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.ClusterStore;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.versions.BackupVersions;
import io.metastore.cli.etcdctl.versions.Versions;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Numbers;
import io.metastore.text.ShellWord;
import io.metastore.undo.kubectl.ObjectKind;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.versions.KeyChoice;
import io.metastore.undo.versions.VersionSpan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether the arguments of a command name an object of Kubernetes, and which one. */
public final class ObjectArguments {
    public static final Flag ETCD_PREFIX =
            Flag.text(
                    "etcd-prefix",
                    ObjectName.USUAL_PREFIX,
                    "The API server's flag of this name, to find its objects.");

    private static final Pattern KIND_AND_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9.-]*/[^/]+");

    private final Invocation call;
    private final @Nullable BackupVersions backup;
    private final String prefix;

    public ObjectArguments(Invocation call, @Nullable BackupVersions backup) {
        this.call = call;
        this.backup = backup;
        this.prefix =
                call.arguments()
                        .text(ETCD_PREFIX.name())
                        .replaceFirst("^/?", "/")
                        .replaceFirst("/?$", "/");
    }

    /** The API server's prefix, with a slash at its end. */
    public String prefix() {
        return prefix;
    }

    /**
     * The object that the only argument names. It names none if keys begin with it, or have done
     * so: {@code undo secrets/db} must keep its meaning just when those keys are deleted.
     */
    public Optional<ObjectName> unlessKey() {
        List<String> words = call.arguments().words();
        if (words.size() == 2 && call.arguments().isGiven("namespace")) {
            return Optional.of(require(String.join("/", words)));
        }
        if (words.size() != 1
                || !KIND_AND_NAME.matcher(words.get(0)).matches()
                || !hasApiServer(prefix)
                || isOfKeys(words.get(0), null)) {
            return Optional.empty();
        }
        String word = words.get(0);
        if (call.arguments().isGiven("namespace")) {
            return Optional.of(require(word));
        }
        Optional<ObjectName> found = find(word);
        if (found.isEmpty()) {
            call.note(
                    ShellWord.quote(word)
                            + " names no kind of Kubernetes, so it is taken for a key.");
        }
        return found.filter(object -> backup == null || !isOfKeys(word, backup));
    }

    /** Reads {@code KIND/NAME} or {@code KIND}. */
    public ObjectName require(String word) {
        return find(word)
                .orElseThrow(
                        () ->
                                new CommandFailure(
                                        "%s names no kind that is stored below %s. Write KIND/NAME, as in deployment/web; kubectl api-resources lists the kinds"
                                                .formatted(ShellWord.quote(word), prefix)));
    }

    /** The object that an owner reference names; empty if its kind is unknown. */
    public Optional<ObjectName> ofOwner(JsonNode reference) {
        String apiVersion = reference.path("apiVersion").asText();
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        return find(
                reference.path("kind").asText()
                        + "."
                        + group
                        + "/"
                        + reference.path("name").asText());
    }

    /** Whether the user can see that an API server has this prefix. */
    public boolean hasApiServer(String folder) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(folder + "namespaces/kube-system"))
                        .setCountOnly(true);
        return ifPermitted(() -> call.kv().range(request.build()).getCount() > 0);
    }

    private boolean isOfKeys(String word, @Nullable BackupVersions source) {
        KeyChoice keys = KeyChoice.below(Numbers.bytes(word));
        return ifPermitted(() -> hasExisted(keys, source))
                // A user may have the permission for one key alone.
                || (source == null
                        && ifPermitted(() -> hasExisted(KeyChoice.only(keys.range().key()), null)));
    }

    private boolean hasExisted(KeyChoice keys, @Nullable BackupVersions source) {
        var found =
                new AtomicBoolean(new ClusterStore(call).keys(keys.range(), 0, false).hasNext());
        if (!found.get()) {
            // The reader is told to want none of the keys, so that it keeps no values.
            Predicate<ByteString> notice =
                    key -> {
                        found.compareAndSet(false, keys.wanted().test(key));
                        return false;
                    };
            Versions.read(
                    call,
                    source,
                    new KeyChoice(keys.range(), notice),
                    VersionSpan.ALL,
                    /* dated= */ false,
                    change -> {});
        }
        return found.get();
    }

    private static boolean ifPermitted(BooleanSupplier question) {
        try {
            return question.getAsBoolean();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                throw e;
            }
            return false;
        }
    }

    private Optional<ObjectName> find(String word) {
        String[] parts = word.split("/", 2);
        String namespace =
                call.arguments().text("namespace").isEmpty()
                        ? "default"
                        : call.arguments().text("namespace");
        return ObjectKind.builtIn(parts[0])
                .or(() -> customKind(parts[0]))
                .map(
                        kind ->
                                new ObjectName(
                                        prefix,
                                        kind,
                                        kind.namespaced() ? namespace : "",
                                        parts.length == 2 ? parts[1] : ""));
    }

    /** Looks at deleted definitions only if no present one has the name. */
    private Optional<ObjectKind> customKind(String word) {
        ByteString folder = ByteString.copyFromUtf8(prefix + ObjectKind.DEFINITIONS + "/");
        Map<String, ObjectKind> found = new TreeMap<>();
        Consumer<KeyValue> consider =
                definition -> {
                    String name = definition.getKey().substring(folder.size()).toStringUtf8();
                    ObjectKind kind =
                            ObjectKind.defined(
                                    name,
                                    definition.getValue(),
                                    call.arguments().isGiven("namespace"));
                    if (kind.isCalled(word)) {
                        found.put(name, kind);
                    }
                };
        new KeyPages(call.client(), KeyRange.prefix(folder), 0, false).forEachRemaining(consider);
        if (found.isEmpty()) {
            Versions.read(
                    call,
                    backup,
                    KeyChoice.below(folder),
                    VersionSpan.ALL,
                    /* dated= */ false,
                    change -> Optional.ofNullable(change.after()).ifPresent(consider));
        }
        if (found.size() > 1 && !found.containsKey(word)) {
            throw new CommandFailure(
                    "several kinds are called %s; write one of: %s"
                            .formatted(word, String.join(", ", found.keySet())));
        }
        return Optional.ofNullable(found.get(word)).or(() -> found.values().stream().findFirst());
    }
}
