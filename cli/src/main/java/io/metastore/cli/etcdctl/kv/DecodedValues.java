package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.kubernetes.KubernetesValue;
import io.metastore.kubernetes.KubernetesValue.Form;
import io.metastore.kubernetes.KubernetesValues;

/** Replaces binary values by a readable form. */
final class DecodedValues {
    private DecodedValues() {}

    /** Values that Kubernetes has encrypted, and those of other programs, stay as they are. */
    static RangeResponse ofKubernetes(RangeResponse response) {
        RangeResponse.Builder decoded = response.toBuilder();
        decoded.getKvsBuilderList().forEach(pair -> pair.setValue(decoded(pair)));
        return decoded.build();
    }

    private static ByteString decoded(KeyValue.Builder pair) {
        KubernetesValue value = KubernetesValues.decode(pair.getValue());
        return value == null || value.form() == Form.ENCRYPTED
                ? pair.getValue()
                : ByteString.copyFromUtf8(value.json());
    }
}
