package io.metastore.continuous;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/** The continuous backups of tenants, each in a folder of the location of their cluster. */
public final class TenantLocations {
    /** A bucket has no folders, so only a file can show that there are some. */
    private static final String MARK = "has-tenants";

    private static final String FOLDER = "tenants";

    private TenantLocations() {}

    public static String of(String cluster, String tenant) {
        return cluster.replaceFirst("/+$", "") + "/" + FOLDER + "/" + tenant;
    }

    /** Notes that the location of a cluster has those of tenants. */
    public static void mark(Shelf cluster) throws IOException {
        var unused =
                cluster.create(
                        MARK,
                        "Each tenant has a continuous backup of its own in the folder tenants.\n"
                                .getBytes(UTF_8));
    }

    public static boolean areIn(Shelf cluster) throws IOException {
        return cluster.exists(MARK);
    }
}
