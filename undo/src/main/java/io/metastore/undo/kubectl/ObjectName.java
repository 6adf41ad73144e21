package io.metastore.undo.kubectl;

import com.google.protobuf.ByteString;
import io.metastore.text.ShellWord;
import java.util.Optional;

/**
 * Translates between the name of an object and its key.
 *
 * @param prefix that of the API server, with a slash at its end
 * @param namespace empty for a cluster-scoped object
 * @param name empty for all objects of the kind
 */
public record ObjectName(String prefix, ObjectKind kind, String namespace, String name) {
    public static final String USUAL_PREFIX = "/registry/";

    /** Empty unless the key is {@code prefix/[group/]resource/[namespace/]name}. */
    public static Optional<ObjectName> ofKey(String prefix, ByteString key) {
        String text = key.toStringUtf8();
        if (!text.startsWith(prefix)) {
            return Optional.empty();
        }
        String[] parts = text.substring(prefix.length()).split("/", -1);
        boolean grouped = parts[0].contains(".") || parts[0].equals("services");
        int rest = parts.length - (grouped ? 2 : 1);
        if (rest != 1 && rest != 2) {
            return Optional.empty();
        }
        ObjectKind kind =
                ObjectKind.inFolder(grouped ? parts[0] + "/" + parts[1] : parts[0], rest == 2);
        return Optional.of(
                new ObjectName(
                        prefix,
                        kind,
                        rest == 2 ? parts[parts.length - 2] : "",
                        parts[parts.length - 1]));
    }

    public ByteString key() {
        return ByteString.copyFromUtf8(
                prefix + kind.folder() + "/" + (namespace.isEmpty() ? "" : namespace + "/") + name);
    }

    public ByteString namespaceKey() {
        return ByteString.copyFromUtf8(prefix + "namespaces/" + namespace);
    }

    /** As in {@code deployment/web}. */
    public String text() {
        return kind.name() + (name.isEmpty() ? "" : "/" + name);
    }

    /** The arguments that name it in a command, quoted for a shell. */
    public String arguments() {
        return ShellWord.quote(text())
                + (namespace.isEmpty() ? "" : " -n " + ShellWord.quote(namespace))
                + (prefix.equals(USUAL_PREFIX) ? "" : " --etcd-prefix " + ShellWord.quote(prefix));
    }
}
