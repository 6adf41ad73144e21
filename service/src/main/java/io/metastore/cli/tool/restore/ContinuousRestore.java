package io.metastore.cli.tool.restore;

import io.metastore.backup.RestoreOptions;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.backup.PointOptions;
import io.metastore.cli.tool.backup.ReplayProgress;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.ClusterPoint;
import io.metastore.continuous.RestorePoint;
import io.metastore.copy.SystemPlatform;
import io.metastore.datadir.RestoredDirectory;
import io.metastore.datadir.RestoredState;
import io.metastore.feed.RevisionJump;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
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

    RestoredState run(
            Catalog catalog, RestoredDirectory fresh, boolean disableAuth, List<String> withheld)
            throws IOException {

        RestorePoint point = wanted.find(catalog, context.console());

        point.lackOfUsers().ifPresent(lack -> wanted.warn(lack, context.console()));
        exactUsers = point.lackOfUsers().isEmpty();
        revision = point.revision();
        timeline = point.chapter().getTimeline();
        fixed = wanted.fixed(point);
        fixed += withheld.isEmpty() ? "" : " --without-data " + String.join(",", withheld);
        if (severalMembers && !wanted.areFixed()) {
            throw new ToolUsageException(
                    "all members must be restored to the same point, and this one moves; use "
                            + fixed);
        }
        ClusterPoint all = settled(catalog, point);
        all.withhold(withheld, severalMembers);
        long highest = all.highestRevision();
        bump = givenBump == null ? RevisionJump.from(highest) - revision : givenBump;
        if (bump > 0 && bump <= highest - revision) {
            context.console()
                    .error(
                            "warning: clients have seen revisions up to %d, and --bump-revision stays below; the default is safe"
                                    .formatted(highest));
        }
        try (var shown = new ReplayProgress(context)) {
            RestoredDirectory.Source source =
                    room -> (engine, options) -> all.load(engine, options, room, shown.watchers());
            var restored = fresh.create(source, new RestoreOptions(false, bump), disableAuth);
            shown.clear();
            all.warnings().forEach(lack -> wanted.warn(lack, context.console()));
            return restored;
        }
    }

    /**
     * The segments of tenants come later than that of their cluster, and all members must find the
     * same ones.
     */
    private ClusterPoint settled(Catalog catalog, RestorePoint point) throws IOException {
        var first = new ClusterPoint(catalog, point, wanted.chosen(), !wanted.areGiven());
        long patience = 2 * catalog.head().header().getIntervalMillis() + 2000;
        long restMillis = Duration.between(Instant.now(), first.time()).toMillis() + patience;
        if (!severalMembers || !first.hasTenants() || restMillis <= 0) {
            return first;
        }
        new SystemPlatform().sleep(Math.min(restMillis, patience));
        var second =
                new ClusterPoint(Catalog.read(catalog.location()), point, wanted.chosen(), false);
        if (!second.time().equals(first.time())) {
            throw new ToolUsageException(
                    "all members must be restored to the same point, and the tenants of this one still move; stop the old cluster, or use --to-time "
                            + first.time());
        }
        return second;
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
        String raised = bump == 0 ? "" : " The revision was raised, so that watchers start over.";
        String notes =
                "The keys are those of revision %d of timeline %d.%s%n"
                                .formatted(revision, timeline, raised)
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
