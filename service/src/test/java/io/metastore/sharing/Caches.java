package io.metastore.sharing;

/** Stands in for the other tenants of a {@link SharedCache}. */
public final class Caches {
    private Caches() {}

    /** Adds two megabytes of entries. */
    public static void crowdOut(SharedCache cache) {
        SharedCache.Part<Integer, String> other = cache.newPart(String.class);
        for (int key = 0; key < 2000; key++) {
            other.put(key, "", 1000);
        }
    }
}
