package io.metastore.cli.tool.snapshot;

import io.metastore.api.TenantNames;
import io.metastore.backup.RestoreOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.Replay;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.Shelf;
import io.metastore.continuous.TenantLocations;
import io.metastore.datadir.RestoredDirectory;
import io.metastore.datadir.RestoredState;
import io.metastore.feed.RevisionJump;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@code snapshot restore} does and says for a continuous backup. Used once. */
final class ContinuousRestore {
    private final ToolContext context;
    private final PointOptions wanted;
    private final @Nullable Long givenBump;
    private final boolean severalMembers;
    private long revision;
    private long timeline;
    private long bump;
    private String fixed = "";
    private boolean exactUsers;

    /**
     * @param givenBump null for the default
     */
    ContinuousRestore(
            ToolContext context,
            PointOptions wanted,
            @Nullable Long givenBump,
            boolean severalMembers) {
        this.context = context;
        this.wanted = wanted;
        this.givenBump = givenBump;
        this.severalMembers = severalMembers;
    }

    RestoredState run(Location location, RestoredDirectory fresh, boolean disableAuth)
            throws IOException {
        Catalog catalog = Catalog.read(location);
        RestorePoint point = wanted.find(catalog, context.console());
        warnOfTenants(location.shelf());
        point.lackOfUsers().ifPresent(lack -> wanted.warn(lack, context.console()));
        exactUsers = point.lackOfUsers().isEmpty();
        revision = point.revision();
        timeline = point.chapter().getTimeline();
        fixed = wanted.fixed(point);
        if (severalMembers && !wanted.areFixed()) {
            throw new ToolUsageException(
                    "all members must be restored to the same point, and this one moves; use "
                            + fixed);
        }
        long highest = catalog.head().header().getHighestRevision();
        bump = givenBump == null ? RevisionJump.from(highest) - revision : givenBump;
        if (bump > 0 && bump <= highest - revision) {
            context.console()
                    .error(
                            "warning: clients have seen revisions up to %d, and --bump-revision stays below; the default is safe"
                                    .formatted(highest));
        }
        try (var shown = new ReplayProgress(context)) {
            return fresh.create(
                    room -> new Replay(catalog, point, room, shown.watchers()),
                    new RestoreOptions(false, bump),
                    disableAuth);
        }
    }

    private void warnOfTenants(Shelf shelf) throws IOException {
        List<String> kept = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Map.Entry<String, TenantLocations.State> tenant :
                TenantLocations.in(shelf).entrySet()) {
            boolean removed = tenant.getValue() == TenantLocations.State.REMOVED;
            if (TenantLocations.has(shelf, tenant.getKey())) {
                kept.add(tenant.getKey() + (removed ? " (removed)" : ""));
            } else if (!removed) {
                missing.add(tenant.getKey());
            }
        }
        if (!kept.isEmpty()) {
            wanted.warn(
                    "this restores only the tenant default. Once the cluster runs, give each other one to metastore tenant add and metastore tenant restore: "
                            + TenantNames.some(kept),
                    context.console());
        }
        if (!missing.isEmpty()) {
            wanted.warn(
                    "the cluster had tenants of which this backup has nothing: "
                            + TenantNames.some(missing),
                    context.console());
        }
    }

    void describe(Map<String, Object> fields) {
        fields.put("timeline", timeline);
        fields.put("restoredRevision", revision);
        fields.put("bumpRevision", bump);
        fields.put("warnings", wanted.warnings());
    }

    /**
     * @param others the names of the other members
     */
    String notes(String others) {
        String notes =
                "The keys are those of revision %d of timeline %d.%s%n"
                                .formatted(
                                        revision,
                                        timeline,
                                        bump == 0
                                                ? ""
                                                : " The revision was raised, so that watchers start over.")
                        + (exactUsers
                                ? "Users, roles and passwords are those of that moment, too.\n"
                                : "");
        return severalMembers
                ? notes
                        + "Restore %s with exactly these flags, then start each member:%n  %s --bump-revision %d%s%n"
                                .formatted(
                                        others, fixed, bump, bump == 0 ? "" : " --mark-compacted")
                : notes;
    }
}
