package io.metastore.rest.cluster;

import io.metastore.node.Node;
import io.metastore.rest.routing.Route;
import java.util.List;

/** The paths for the cluster and its members. */
public final class ClusterRoutes {
    private ClusterRoutes() {}

    /** The requests for members. */
    public static MemberEndpoints members(Node node) {
        return new MemberEndpoints(node.services().cluster(), states(node));
    }

    private static MemberStates states(Node node) {
        return new MemberStates(
                node.services().maintenance(), node.membership(), node.services().upgrades());
    }

    public static List<Route> of(Node node) {
        var states = states(node);
        var status =
                new StatusEndpoint(
                        node.services().maintenance(),
                        node.services().cluster(),
                        states,
                        node.stateFigures()::compactRevision,
                        node.maintenance().quotaWarning());
        var revision = new RevisionEndpoint(node.maintenance().revisionTimes());
        var members = members(node);
        var leader = new LeaderEndpoint(node.services().cluster(), node.services().remoteMembers());
        var alarms = new AlarmEndpoints(node.services().maintenance());
        var space =
                new SpaceEndpoints(
                        node.services().compactions(),
                        node.maintenance().defragmentation(),
                        new MemberNames(node.services().cluster()),
                        node.services().remoteMembers());
        return List.of(
                Route.get("/status", status::get),
                Route.get("/api/v1/status", status::get),
                Route.get("/api/v1/revision", revision::get, "ago").opened(),
                Route.get("/api/v1/members", members::list),
                Route.post("/api/v1/members", members::add),
                Route.put("/api/v1/members/{id}", members::update),
                Route.delete("/api/v1/members/{id}", members::remove),
                Route.post("/api/v1/members/{id}/promote", members::promote),
                Route.post("/api/v1/leader", leader::post),
                Route.get("/api/v1/alarms", alarms::list),
                Route.delete("/api/v1/alarms", alarms::clear),
                Route.post("/api/v1/compaction", space::compact),
                Route.post("/api/v1/defragmentation", space::defragment, "member"),
                Route.get(
                        "/api/v1/backup",
                        call -> BackupReply.get(node.maintenance().backups(), call)));
    }
}
