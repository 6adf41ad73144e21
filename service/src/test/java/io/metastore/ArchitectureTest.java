package io.metastore;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import io.metastore.connection.ClientPipeline;
import io.metastore.connection.ConnectionExtension;
import io.metastore.message.Drain;
import io.metastore.message.VertxInternals;
import io.metastore.node.runtime.NodeExecutors;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;

/** The rules of docs/developing/ARCHITECTURE.md that the POMs of the modules cannot enforce. */
@AnalyzeClasses(packages = "io.metastore", importOptions = DoNotIncludeTests.class)
@ArchTag("slow")
final class ArchitectureTest {
    @ArchTest
    static final ArchRule arrows_point_down =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .layer("app")
                    .definedBy("io.metastore.app..")
                    .layer("cli")
                    .definedBy("io.metastore.cli..")
                    .layer("grpc")
                    .definedBy("io.metastore.grpc..")
                    .layer("http")
                    .definedBy("io.metastore.http..")
                    .layer("connection")
                    .definedBy("io.metastore.connection..")
                    .layer("message")
                    .definedBy("io.metastore.message..")
                    .layer("rest")
                    .definedBy("io.metastore.rest..")
                    .layer("console")
                    .definedBy("io.metastore.console..")
                    .layer("node")
                    .definedBy("io.metastore.node..")
                    .layer("raft")
                    .definedBy("io.metastore.raft")
                    .layer("raft.jraft")
                    .definedBy("io.metastore.raft.jraft..")
                    .layer("apply")
                    .definedBy("io.metastore.apply..")
                    .layer("watch")
                    .definedBy("io.metastore.watch..")
                    .layer("mvcc")
                    .definedBy("io.metastore.mvcc..")
                    .layer("lease")
                    .definedBy("io.metastore.lease..")
                    .layer("member")
                    .definedBy("io.metastore.member..")
                    .layer("alarm")
                    .definedBy("io.metastore.alarm..")
                    .layer("standby")
                    .definedBy("io.metastore.standby..")
                    .layer("tenant")
                    .definedBy("io.metastore.tenant..")
                    .layer("index")
                    .definedBy("io.metastore.index..")
                    .layer("level")
                    .definedBy("io.metastore.level..")
                    .layer("auth")
                    .definedBy("io.metastore.auth..")
                    .layer("verification")
                    .definedBy("io.metastore.verification..")
                    .layer("engine")
                    .definedBy("io.metastore.engine..")
                    .layer("disk")
                    .definedBy("io.metastore.disk..")
                    .layer("datadir")
                    .definedBy("io.metastore.datadir..")
                    .layer("backup")
                    .definedBy("io.metastore.backup..")
                    .layer("continuous")
                    .definedBy("io.metastore.continuous..")
                    .layer("migration")
                    .definedBy("io.metastore.migration..")
                    .layer("etcdwal")
                    .definedBy("io.metastore.etcdwal..")
                    .layer("events")
                    .definedBy("io.metastore.events..")
                    .layer("s3")
                    .definedBy("io.metastore.s3..")
                    .layer("bbolt")
                    .definedBy("io.metastore.bbolt..")
                    .layer("copy")
                    .definedBy("io.metastore.copy..")
                    .whereLayer("copy")
                    .mayOnlyBeAccessedByLayers("cli")
                    .whereLayer("app")
                    .mayOnlyBeAccessedByLayers("cli")
                    .whereLayer("cli")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("grpc")
                    .mayOnlyBeAccessedByLayers("app", "http")
                    .whereLayer("http")
                    .mayOnlyBeAccessedByLayers("app")
                    .whereLayer("connection")
                    .mayOnlyBeAccessedByLayers("app", "grpc", "http", "rest")
                    .whereLayer("message")
                    .mayOnlyBeAccessedByLayers("app", "connection", "grpc", "http", "rest")
                    .whereLayer("rest")
                    .mayOnlyBeAccessedByLayers("app", "console")
                    .whereLayer("console")
                    .mayOnlyBeAccessedByLayers("app")
                    .whereLayer("node")
                    .mayOnlyBeAccessedByLayers(
                            "app", "connection", "message", "grpc", "http", "rest")
                    .whereLayer("raft")
                    .mayOnlyBeAccessedByLayers("raft.jraft", "node", "app", "datadir")
                    .whereLayer("raft.jraft")
                    .mayOnlyBeAccessedByLayers("app", "datadir")
                    .whereLayer("apply")
                    .mayOnlyBeAccessedByLayers("node", "migration", "continuous")
                    .whereLayer("watch")
                    .mayOnlyBeAccessedByLayers("node", "grpc", "rest", "app")
                    .whereLayer("mvcc")
                    .mayOnlyBeAccessedByLayers(
                            "node",
                            "apply",
                            "watch",
                            "backup",
                            "datadir",
                            "verification",
                            "migration",
                            "auth",
                            "continuous")
                    .whereLayer("verification")
                    .mayOnlyBeAccessedByLayers("node", "app")
                    .whereLayer("lease")
                    .mayOnlyBeAccessedByLayers(
                            "node", "apply", "backup", "datadir", "migration", "continuous")
                    .whereLayer("member")
                    .mayOnlyBeAccessedByLayers(
                            "app", "node", "apply", "backup", "datadir", "migration")
                    .whereLayer("alarm")
                    .mayOnlyBeAccessedByLayers(
                            "node", "apply", "backup", "datadir", "migration", "continuous")
                    .whereLayer("standby")
                    .mayOnlyBeAccessedByLayers("node", "apply", "backup", "datadir", "copy")
                    .whereLayer("tenant")
                    .mayOnlyBeAccessedByLayers(
                            "app", "grpc", "rest", "node", "apply", "backup", "datadir")
                    .whereLayer("index")
                    .mayOnlyBeAccessedByLayers("node", "apply", "backup")
                    .whereLayer("level")
                    .mayOnlyBeAccessedByLayers("cli", "app", "node", "apply", "member", "datadir")
                    .whereLayer("auth")
                    .mayOnlyBeAccessedByLayers("node", "apply")
                    .whereLayer("engine")
                    .mayOnlyBeAccessedByLayers(
                            "app",
                            "node",
                            "apply",
                            "mvcc",
                            "lease",
                            "member",
                            "alarm",
                            "level",
                            "standby",
                            "tenant",
                            "index",
                            "auth",
                            "backup",
                            "datadir",
                            "migration",
                            "continuous")
                    .whereLayer("disk")
                    .mayOnlyBeAccessedByLayers(
                            "raft.jraft",
                            "engine",
                            "datadir",
                            "backup",
                            "app",
                            "node",
                            "cli",
                            "continuous",
                            "copy",
                            "s3")
                    .whereLayer("datadir")
                    .mayOnlyBeAccessedByLayers("app", "cli")
                    .whereLayer("backup")
                    .mayOnlyBeAccessedByLayers(
                            "node", "cli", "app", "datadir", "migration", "continuous", "copy")
                    .whereLayer("continuous")
                    .mayOnlyBeAccessedByLayers("cli", "copy")
                    .whereLayer("migration")
                    .mayOnlyBeAccessedByLayers("datadir", "cli")
                    .whereLayer("etcdwal")
                    .mayOnlyBeAccessedByLayers("migration")
                    .whereLayer("events")
                    .mayOnlyBeAccessedByLayers("node", "app")
                    .whereLayer("s3")
                    .mayOnlyBeAccessedByLayers("cli", "continuous")
                    .whereLayer("bbolt")
                    .mayOnlyBeAccessedByLayers("backup");

    @ArchTest
    static final ArchRule frameworks_stay_at_the_edges =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.metastore.node..",
                            "io.metastore.watch..",
                            "io.metastore.events..",
                            "io.metastore.tracing..",
                            "io.metastore.metrics..",
                            "io.metastore.datadir..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.quarkus..", "jakarta..", "io.vertx..");

    /** Every module gets this library with the generated stubs. */
    @ArchTest
    static final ArchRule only_clients_and_interfaces_name_grpc =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.metastore.[api|client|cli|copy|app|grpc|http|rest|connection]..",
                            "io.metastore.undo.store")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.grpc..");

    @ArchTest
    static final ArchRule no_writer_is_called_from_inside_a_write =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(Drain.class)
                    .should()
                    .callMethodWhere(target(name("drainHandler")));

    @ArchTest
    static final ArchRule one_adapter_knows_the_internal_types_of_vertx =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(VertxInternals.class)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.vertx..impl..");

    /** These follow what the client has sent, or yield a certificate that nobody has judged. */
    @ArchTest
    static final ArchRule no_request_is_asked_about_tls =
            noClasses()
                    .should()
                    .accessTargetWhere(
                            JavaAccess.Predicates.targetOwner(
                                            assignableTo(HttpServerRequest.class)
                                                    .or(assignableTo(HttpConnection.class)))
                                    .and(
                                            JavaAccess.Predicates.target(
                                                    nameMatching(
                                                            "isSSL|scheme|absoluteURI|sslSession|peerCertificate.*"))))
                    .because("ClientTls asks the channel");

    /** The connections between members have a pipeline of their own. */
    @ArchTest
    static final ArchRule one_class_installs_the_handlers_of_a_connection =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.metastore.peer..")
                    .and()
                    .doNotBelongToAnyOf(ClientPipeline.class, ConnectionExtension.class)
                    .should()
                    .callMethodWhere(
                            target(owner(assignableTo(ChannelPipeline.class)))
                                    .and(target(nameMatching("add.*|replace"))));

    @ArchTest
    static final ArchRule one_class_decides_whether_a_connection_reads =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.metastore.peer..")
                    .and()
                    .doNotHaveSimpleName("ReadGate")
                    .should()
                    .callMethodWhere(target(name("setAutoRead")));

    @ArchTest
    static final ArchRule one_class_orders_the_routes =
            noClasses()
                    .that()
                    .doNotHaveSimpleName("ClientRoutes")
                    .should()
                    .callMethodWhere(
                            target(owner(assignableTo(Route.class)))
                                    .and(target(nameMatching("order|last"))));

    /**
     * A wrapper for tenants would inherit a slow default. The two exceptions are only shorthands.
     */
    @ArchTest
    static final ArchRule each_engine_and_wrapper_decides_on_each_fast_path =
            ArchRuleDefinition.methods()
                    .that()
                    .areDeclaredInClassesThat(
                            JavaClass.Predicates.INTERFACES
                                    .and(resideInAPackage("io.metastore.engine"))
                                    .or(name(NodeExecutors.class.getName())))
                    .and()
                    .areNotStatic()
                    .and()
                    .haveNameNotMatching("list|count")
                    .should()
                    .haveModifier(JavaModifier.ABSTRACT);

    @ArchTest
    static final ArchRule bbolt_knows_rows_and_pages_only =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.bbolt..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.metastore..")
                                    .and(resideOutsideOfPackage("io.metastore.bbolt..")));

    @ArchTest
    static final ArchRule etcdwal_knows_records_only =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.etcdwal..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.metastore..")
                                    .and(resideOutsideOfPackage("io.metastore.etcdwal..")));

    @ArchTest
    static final ArchRule kubernetes_knows_values_only =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.kubernetes..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.metastore..")
                                    .and(resideOutsideOfPackage("io.metastore.kubernetes..")));

    @ArchTest
    static final ArchRule s3_knows_objects_only =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.s3..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.metastore..")
                                    .and(
                                            resideOutsideOfPackages(
                                                    "io.metastore.s3..",
                                                    "io.metastore.disk..",
                                                    "io.metastore.jdk..",
                                                    "io.metastore.api.tls..",
                                                    "io.metastore.text..",
                                                    "io.metastore.tls..")));

    @ArchTest
    static final ArchRule only_the_key_of_a_backup_names_tink =
            noClasses()
                    .that()
                    .doNotHaveSimpleName("BackupKey")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("com.google.crypto..");

    @ArchTest
    static final ArchRule only_otlp_names_opentelemetry =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.metastore.tracing.otlp")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.opentelemetry..");

    @ArchTest
    static final ArchRule only_s3_names_its_library =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.metastore.s3..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("software.amazon..");

    @ArchTest
    static final ArchRule only_the_adapter_names_the_consensus_library =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.metastore.raft.jraft..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("com.alipay..");

    @ArchTest
    static final ArchRule only_storage_names_rocksdb =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.metastore.raft.jraft..",
                            "io.metastore.engine.rocksdb..",
                            "io.metastore.disk..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("org.rocksdb..");

    @ArchTest
    static final ArchRule replicated_state_reads_no_clock_and_draws_no_lots =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.metastore.apply..",
                            "io.metastore.mvcc..",
                            "io.metastore.lease..",
                            "io.metastore.member..",
                            "io.metastore.alarm..",
                            "io.metastore.standby..",
                            "io.metastore.tenant..",
                            "io.metastore.level..",
                            "io.metastore.auth..")
                    .should()
                    .callMethod(System.class, "currentTimeMillis")
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .dependOnClassesThat()
                    .resideInAnyPackage("java.time..", "java.util.random..")
                    .orShould()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("java.util.Random")
                    .orShould()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("java.security.SecureRandom");

    /** What each part of the node may know of the others; the node itself puts them together. */
    @ArchTest
    static final ArchRule parts_of_the_node_know_only_what_is_below_them =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .layer("node")
                    .definedBy("io.metastore.node")
                    .layer("raftkv")
                    .definedBy("io.metastore.node.raftkv")
                    .layer("auth")
                    .definedBy("io.metastore.node.auth")
                    .layer("remote")
                    .definedBy("io.metastore.node.remote")
                    .layer("lock")
                    .definedBy("io.metastore.node.lock")
                    .layer("maintenance")
                    .definedBy("io.metastore.node.maintenance")
                    .layer("lease")
                    .definedBy("io.metastore.node.lease")
                    .layer("browse")
                    .definedBy("io.metastore.node.browse")
                    .layer("kv")
                    .definedBy("io.metastore.node.kv")
                    .layer("membership")
                    .definedBy("io.metastore.node.membership")
                    .layer("repair")
                    .definedBy("io.metastore.node.repair")
                    .layer("limits")
                    .definedBy("io.metastore.node.limits")
                    .layer("state")
                    .definedBy("io.metastore.node.state")
                    .layer("access")
                    .definedBy("io.metastore.node.access")
                    .layer("replication")
                    .definedBy("io.metastore.node.replication")
                    .layer("disk")
                    .definedBy("io.metastore.node.disk")
                    .layer("top")
                    .definedBy("io.metastore.node.top")
                    .layer("health")
                    .definedBy("io.metastore.node.health")
                    .layer("runtime")
                    .definedBy("io.metastore.node.runtime")
                    .whereLayer("health")
                    .mayOnlyAccessLayers("runtime")
                    .whereLayer("node")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("raftkv")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("auth")
                    .mayOnlyBeAccessedByLayers("node", "limits")
                    .whereLayer("top")
                    .mayOnlyBeAccessedByLayers("node")
                    .whereLayer("remote")
                    .mayOnlyBeAccessedByLayers("node")
                    .whereLayer("lock")
                    .mayOnlyBeAccessedByLayers("node")
                    .whereLayer("maintenance")
                    .mayOnlyBeAccessedByLayers("node", "raftkv", "remote")
                    .whereLayer("lease")
                    .mayOnlyBeAccessedByLayers("node", "lock")
                    .whereLayer("browse")
                    .mayOnlyBeAccessedByLayers("node", "lease", "lock", "raftkv")
                    .whereLayer("kv")
                    .mayOnlyBeAccessedByLayers("node", "browse", "lock", "raftkv")
                    .whereLayer("membership")
                    .mayOnlyBeAccessedByLayers(
                            "node", "maintenance", "raftkv", "remote", "repair", "top")
                    .whereLayer("repair")
                    .mayOnlyBeAccessedByLayers("node")
                    .whereLayer("limits")
                    .mayOnlyBeAccessedByLayers("node", "kv", "lease", "maintenance")
                    .whereLayer("state")
                    .mayOnlyBeAccessedByLayers("node", "maintenance", "limits")
                    .whereLayer("access")
                    .mayOnlyBeAccessedByLayers(
                            "node",
                            "limits",
                            "auth",
                            "browse",
                            "kv",
                            "lease",
                            "lock",
                            "maintenance",
                            "membership",
                            "raftkv",
                            "remote",
                            "top")
                    .whereLayer("replication")
                    .mayOnlyBeAccessedByLayers(
                            "node",
                            "limits",
                            "auth",
                            "browse",
                            "kv",
                            "lease",
                            "maintenance",
                            "membership",
                            "remote",
                            "repair",
                            "state")
                    .whereLayer("disk")
                    .mayOnlyBeAccessedByLayers(
                            "node", "limits", "maintenance", "membership", "repair", "replication");

    /** Whole folders, such as {@code node} with all its packages. */
    @ArchTest
    static final ArchRule packages_do_not_depend_on_each_other_in_circles =
            slices().matching("io.metastore.(*)..").should().beFreeOfCycles();

    /** Each package by itself, so that a folder and those within it count, too. */
    @ArchTest
    static final ArchRule sub_packages_are_free_of_cycles =
            slices().matching("io.metastore.(**)").should().beFreeOfCycles();
}
