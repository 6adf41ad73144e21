package io.metastore.node.traffic;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;

/** Groups keys: those of Kubernetes by resource, all others by folder. */
public final class Prefixes {
    /** The longest name in a table. */
    static final int BYTES_MAX = 256;

    private static final List<ByteString> KUBERNETES =
            Stream.of("/registry/", "/kubernetes.io/", "/openshift.io/")
                    .map(ByteString::copyFromUtf8)
                    .toList();

    /** Services and endpoints share this folder. */
    private static final ByteString SERVICES = ByteString.copyFromUtf8("services/");

    private Prefixes() {}

    /**
     * The group of a key. It may refer to the bytes of the key.
     *
     * @param asked how many bytes of the key are the prefix that was asked for. Keys without a
     *     folder below it belong to that prefix itself
     */
    public static ByteString of(ByteString key, int asked) {
        int resource = endOfResource(key);
        // A slash at the very beginning does not end a folder.
        int end = resource > asked ? resource : endOfFolder(key, Math.max(asked, 1));
        return shortened(key.substring(0, Math.max(end, asked)));
    }

    /** A copy that does not keep the request or the row alive that the name is a part of. */
    public static ByteString detached(ByteString name) {
        return ByteString.copyFrom(name.asReadOnlyByteBuffer());
    }

    static ByteString shortened(ByteString name) {
        return name.substring(0, Math.min(name.size(), BYTES_MAX));
    }

    /** 0 if the key is not one of Kubernetes. */
    private static int endOfResource(ByteString key) {
        for (ByteString root : KUBERNETES) {
            int first = key.startsWith(root) ? endOfFolder(key, root.size()) : 0;
            if (first > 0) {
                return holdsResources(key.substring(root.size(), first))
                        ? Math.max(first, endOfFolder(key, first))
                        : first;
            }
        }
        return 0;
    }

    /** The name of an API group has a dot, and that of a resource has none. */
    private static boolean holdsResources(ByteString folder) {
        return folder.equals(SERVICES) || after(folder, '.', 0) > 0;
    }

    private static int endOfFolder(ByteString key, int from) {
        return after(key, '/', from);
    }

    /** The position after the next such character; 0 if there is none. */
    private static int after(ByteString text, char wanted, int from) {
        for (int at = from; at < text.size(); at++) {
            if (text.byteAt(at) == wanted) {
                return at + 1;
            }
        }
        return 0;
    }
}
