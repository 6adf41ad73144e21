package io.metastore.grpc;

import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.BackupReport;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ClusterFacts;
import io.metastore.api.admin.ClusterFactsRequest;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.FinishUpgradeResponse;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.IndexResponse;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.ListIndexesResponse;
import io.metastore.api.admin.MutinyAdminGrpc;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.api.admin.ReportBackupResponse;
import io.metastore.api.admin.RevisionAtRequest;
import io.metastore.api.admin.RevisionAtResponse;
import io.metastore.api.admin.RevisionTimesRequest;
import io.metastore.api.admin.RevisionTimesResponse;
import io.metastore.api.admin.SearchRequest;
import io.metastore.api.admin.SearchResponse;
import io.metastore.api.admin.SpaceRequest;
import io.metastore.api.admin.SpaceResponse;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.admin.UpgradeStatusResponse;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.node.Node;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.TimeService;
import io.metastore.node.index.IndexService;
import io.metastore.node.lineage.LineageService;
import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.standby.StandbyService;
import io.metastore.node.top.SpaceService;
import io.metastore.node.top.TopService;
import io.metastore.node.upgrade.UpgradeService;
import io.quarkus.grpc.GrpcService;
import io.smallrye.mutiny.Uni;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** {@code metastore.v1.Admin}, and the model for further services of our own. Event loop. */
@GrpcService
public final class AdminGrpcService extends MutinyAdminGrpc.AdminImplBase {
    private final Calls calls;
    private final LongSupplier deltaSavedBytes;
    private final Function<Caller, ClusterFacts> facts;
    private final UpgradeService upgrades;
    private final TimeService times;
    private final BrowseService browse;
    private final IndexService indexes;
    private final TopService top;
    private final SpaceService space;
    private final StandbyService standby;
    private final LineageService lineages;
    private final BackupReports backups;
    private final Function<String, @Nullable Tenant> others;

    AdminGrpcService(Calls calls, Node node, Tenant tenant) {
        this.calls = calls;
        deltaSavedBytes = tenant::deltaSavedBytes;
        facts = caller -> node.facts().read(tenant, caller.isObserver());
        upgrades = node.services().upgrades();
        top = tenant.member().top();
        backups = tenant.member().backupReports();
        others = name -> tenant.isDefault() ? node.tenants().present().named(name) : null;
        times = tenant.times();
        browse = tenant.browsing();
        indexes = tenant.indexService();
        space = tenant.space();
        standby = tenant.standby();
        lineages = tenant.lineages();
    }

    @Override
    public Uni<VersionResponse> version(VersionRequest request) {
        return calls.unary(
                request,
                (asked, caller) -> upgrades.version(asked, caller).thenApply(this::withSavings));
    }

    private VersionResponse withSavings(VersionResponse version) {
        return version.toBuilder().setDeltaSavedBytes(deltaSavedBytes.getAsLong()).build();
    }

    @Override
    public Uni<ClusterFacts> facts(ClusterFactsRequest request) {
        return calls.unary(
                request, (asked, caller) -> caller.telling(asked, () -> facts.apply(caller)));
    }

    @Override
    public Uni<SearchResponse> search(SearchRequest request) {
        return calls.unary(request, (search, caller) -> SearchCall.run(browse, search, caller));
    }

    @Override
    public Uni<IndexResponse> addIndex(AddIndexRequest request) {
        return calls.unary(request, indexes::add);
    }

    @Override
    public Uni<ListIndexesResponse> listIndexes(ListIndexesRequest request) {
        return calls.unary(request, indexes::list);
    }

    @Override
    public Uni<IndexResponse> removeIndex(RemoveIndexRequest request) {
        return calls.unary(request, indexes::remove);
    }

    @Override
    public Uni<UpgradeStatusResponse> upgradeStatus(UpgradeStatusRequest request) {
        return calls.unary(request, upgrades::status);
    }

    @Override
    public Uni<FinishUpgradeResponse> finishUpgrade(FinishUpgradeRequest request) {
        return calls.unary(request, upgrades::finish);
    }

    @Override
    public Uni<TopResponse> top(TopRequest request) {
        return calls.unary(request, top::top);
    }

    @Override
    public Uni<SpaceResponse> topSpace(SpaceRequest request) {
        return calls.unary(request, space::space);
    }

    @Override
    public Uni<RevisionAtResponse> revisionAt(RevisionAtRequest request) {
        return calls.unary(request, times::revisionAt);
    }

    @Override
    public Uni<RevisionTimesResponse> revisionTimes(RevisionTimesRequest request) {
        return calls.unary(request, times::timesOf);
    }

    @Override
    public Uni<HistoryResponse> history(HistoryRequest request) {
        return calls.unary(request, lineages::describe);
    }

    @Override
    public Uni<StandbyStatusResponse> standbyStatus(StandbyStatusRequest request) {
        return calls.unary(request, standby::status);
    }

    @Override
    public Uni<StandbyStatusResponse> changeMode(ChangeModeRequest request) {
        return calls.unary(request, standby::changeMode);
    }

    @Override
    public Uni<StandbyStatusResponse> importChanges(ImportRequest request) {
        return calls.unary(request, standby::importChanges);
    }

    @Override
    public Uni<ReportBackupResponse> reportBackup(BackupReport request) {
        return calls.unary(
                request, (report, caller) -> backups.report(report, caller, this::passOn));
    }

    private void passOn(String name, BackupReport report) {
        Tenant tenant = others.apply(name);
        if (tenant != null) {
            tenant.member().backupReports().keep(report, true);
        }
    }
}
