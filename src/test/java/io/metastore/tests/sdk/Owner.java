package io.metastore.tests.sdk;

import io.metastore.client.Held;
import io.metastore.client.LockLostException;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Session;
import io.metastore.client.SessionEndedException;
import io.metastore.client.SessionOptions;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Txn;
import java.time.Duration;

/**
 * A process that owns a lock. It prints its fencing token, and later whether it has the lock and
 * may write.
 */
final class Owner {
    private Owner() {}

    /**
     * Owns a lock until the input ends.
     *
     * @param args the URL of a member and the name of the lock
     */
    public static void main(String[] args) throws Exception {
        try (MetaStore store = MetaStore.connect(args[0])) {
            while (!isOwned(store, args[1])) {}
        }
    }

    private static boolean isRefused(Held lock) {
        try {
            lock.commit(Txn.of(Put.of("sdk/written", "too late")));
            return false;
        } catch (LockLostException e) {
            return true;
        }
    }

    /** Returns false if the session ended too early, which happens on a very busy machine. */
    private static boolean isOwned(MetaStore store, String name) throws Exception {
        try (Session session = open(store);
                Held lock = new Mutex(session, name).lock()) {
            System.out.println(lock.fencingToken());
            int unused = System.in.read();
            System.out.println(lock.isHeld());
            System.out.println(isRefused(lock));
            return true;
        } catch (SessionEndedException e) {
            return false;
        }
    }

    /** A new process on a busy machine may take longer to connect than the session lasts. */
    private static Session open(MetaStore store) {
        while (true) {
            try {
                return Session.open(
                        store, SessionOptions.defaults().withTtl(Duration.ofSeconds(4)));
            } catch (MetaStoreException e) {
                System.err.println("the owner tries again: " + e.getMessage());
            }
        }
    }
}
