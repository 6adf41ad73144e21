package io.metastore.continuous;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The continuous backups of tenants, each in a folder of the location of their cluster. */
public final class TenantLocations {
    /**
     * Has an empty file for each tenant, named after its state, because a bucket has no folders.
     */
    private static final String NAMES = "tenant-names";

    private static final String FOLDER = "tenants";

    /** What the agent of the cluster has last known of a tenant. The first that is noted counts. */
    public enum State {
        KEPT("+kept"),
        /** The agent backs up only "default". */
        OMITTED("+omitted"),
        REMOVED("+removed");

        private final String suffix;

        State(String suffix) {
            this.suffix = suffix;
        }
    }

    private TenantLocations() {}

    public static String of(String cluster, String tenant) {
        return cluster.replaceFirst("/+$", "") + "/" + FOLDER + "/" + tenant;
    }

    /** Whether the backup of a tenant has begun. */
    public static boolean has(Shelf cluster, String tenant) throws IOException {
        return cluster.exists(FOLDER + "/" + tenant + "/" + Location.FORMAT);
    }

    /** Notes the tenants that a cluster has now. All others count as removed. */
    public static void note(Shelf cluster, Set<String> present, State state) throws IOException {
        Set<String> files = files(cluster);
        Set<String> names = new HashSet<>(parse(files).keySet());
        names.addAll(present);
        for (String name : names) {
            State now = present.contains(name) ? state : State.REMOVED;
            if (!files.contains(name + now.suffix)) {
                var unused = cluster.create(NAMES + "/" + name + now.suffix, new byte[0]);
            }
            for (State other : State.values()) {
                if (other != now && files.contains(name + other.suffix)) {
                    cluster.delete(NAMES + "/" + name + other.suffix);
                }
            }
        }
    }

    /**
     * All tenants besides "default" that the cluster has had. Empty in the location of a tenant.
     */
    public static SortedMap<String, State> in(Shelf cluster) throws IOException {
        return parse(files(cluster));
    }

    private static Set<String> files(Shelf cluster) throws IOException {
        Set<String> files = new HashSet<>();
        cluster.list(NAMES, files::add);
        return files;
    }

    private static SortedMap<String, State> parse(Set<String> files) {
        SortedMap<String, State> tenants = new TreeMap<>();
        for (State state : State.values()) {
            for (String file : files) {
                if (file.endsWith(state.suffix)) {
                    tenants.putIfAbsent(
                            file.substring(0, file.length() - state.suffix.length()), state);
                }
            }
        }
        return tenants;
    }
}
