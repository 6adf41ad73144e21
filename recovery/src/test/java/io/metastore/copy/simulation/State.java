package io.metastore.copy.simulation;

import com.google.common.hash.Hashing;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.apply.StateStores;
import io.metastore.auth.AuthState;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;

/**
 * What a copy must have in common with its source.
 *
 * @param keys a digest of all keys, with their values, versions and leases
 * @param users their names, and whether they must sign in
 */
record State(long revision, long keys, String users) {
    static State of(StateStores stores) {
        long[] keys = {0};
        try (ReadTxn read = stores.keys().read()) {
            read.visit(
                    KeyRange.everything(),
                    version -> {
                        keys[0] += digest(version);
                        return true;
                    });
            return new State(read.revision(), keys[0], users(stores));
        }
    }

    static long digest(KeyValue version) {
        return Hashing.farmHashFingerprint64().hashBytes(version.toByteArray()).asLong();
    }

    static String users(StateStores stores) {
        AuthState users = stores.auth().state();
        return (users.isEnabled() ? "on " : "off ") + users.userNames();
    }

    State withoutUsers() {
        return new State(revision, keys, "");
    }
}
