package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.objects.StoredObjects;
import java.util.Iterator;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The objects of Kubernetes among the keys of a cluster or a backup. */
record KubernetesObjects(Past source) implements StoredObjects {
    static @Nullable StoredObject of(KeyValue key) {
        return StoredObject.of(key.getValue(), key.getCreateRevision());
    }

    @Override
    public @Nullable StoredObject get(String key) {
        try {
            return source.get(ByteString.copyFromUtf8(key)).map(KubernetesObjects::of).orElse(null);
        } catch (StatusRuntimeException e) {
            throwUnlessDenied(e);
            return null;
        }
    }

    @Override
    public boolean mayRead(String key) {
        try {
            var unused = source.get(ByteString.copyFromUtf8(key));
            return true;
        } catch (StatusRuntimeException e) {
            throwUnlessDenied(e);
            return false;
        }
    }

    @Override
    public boolean visit(String prefix, BiPredicate<String, StoredObject> visitor) {
        try {
            Iterator<KeyValue> keys = source.keys(ByteString.copyFromUtf8(prefix));
            while (keys.hasNext()) {
                KeyValue key = keys.next();
                StoredObject object = of(key);
                if (object != null && !visitor.test(key.getKey().toStringUtf8(), object)) {
                    break;
                }
            }
            return true;
        } catch (StatusRuntimeException e) {
            throwUnlessDenied(e);
            return false;
        }
    }

    private static void throwUnlessDenied(StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
            throw e;
        }
    }
}
