package io.metastore.tests.tenant;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.revoke;
import static io.metastore.tests.client.Requests.timeToLive;
import static io.metastore.tests.client.Requests.watchPrefix;
import static io.metastore.tests.client.Tenants.host;
import static io.metastore.tests.tenant.SecureMember.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.Texts;
import io.metastore.client.Held;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Session;
import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.tenant.Surface.Request;
import io.metastore.tests.tenant.Visitor.Tls;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.netty.handler.ssl.JdkSslContext;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two tenants with certificates use the same names and IDs, and notice nothing of each other. */
@OnCluster(members = 1, storages = Storage.ROCKSDB, products = Product.METASTORE)
@Tag("real-time")
final class BoundariesIT {
    private static final Duration MAX = Duration.ofSeconds(15);

    /** After 5 s, a member closes every connection of a peer that has not said who it is. */
    private static final int CLOSE_MILLIS_MAX = 4000;

    private final Launcher launcher;
    private final SecureMember secure;
    private final Authority ofAlpha = new Authority("alpha");
    private final Authority ofBravo = new Authority("bravo");
    private final Tenants tenants;
    private final Client alpha;
    private final Client bravo;

    BoundariesIT(Launcher launcher) throws IOException {
        this.launcher = launcher;
        secure = new SecureMember(launcher);
        tenants = new Tenants(secure.member().client());
        secure.withOnlyTls(
                administrator -> {
                    add(administrator, "alpha", ofAlpha);
                    add(administrator, "bravo", ofBravo);
                });
        alpha = visit(DEFAULT, ofAlpha, Map.of()).client();
        bravo = visit(DEFAULT, ofBravo, Map.of()).client();
    }

    private static void add(Client administrator, String name, Authority authority) {
        var request = Tenants.request(name);
        request.getSettingsBuilder().getAuthoritiesBuilder().addValues(authority.text());
        new Tenants(administrator).add(request);
    }

    private Visitor visit(String host, Authority authority, Map<String, String> headers) {
        return secure.visit(host, authority.client("app"), headers);
    }

    @AfterEach
    void close() {
        secure.close();
    }

    @Test
    void tenants_share_a_member_and_nothing_else() throws IOException {
        assertThatLeasesAreSeparate();
        assertThatRequestIdsAreSeparate();
        assertThatLocksAreSeparate();
        assertThatTopAndSnapshotsShowOneTenant();
        assertThatRefusalsTellNoNames();
        assertThatNamesChooseOnce();
        assertThatTheMemberListLeadsThroughTheBalancer();
        assertThatTheRevisionOfDefaultStaysOutside();
        assertThatTheHandshakeTellsNoNames();
        assertThatThePeerPortIsClosed();
        assertThatAnAlarmStaysInside();
        assertThatARemovedAuthorityLosesItsConnections();
    }

    private void assertThatLeasesAreSeparate() {
        long lease = bravo.lease().leaseGrant(grant(3600)).getID();
        bravo.kv().put(put("bravo/leased", "v", lease));

        assertThat(Dump.leases(alpha)).isEmpty();
        assertThat(alpha.lease().leaseTimeToLive(timeToLive(lease)).getTTL()).isEqualTo(-1);
        assertRefused(Code.NOT_FOUND, () -> alpha.kv().put(put("k", "v", lease)));
        assertRefused(Code.NOT_FOUND, () -> alpha.lease().leaseRevoke(revoke(lease)));
        try (var renewals = alpha.keepAlive()) {
            renewals.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            assertThat(renewals.next().getTTL()).isZero();
        }
        alpha.lease().leaseGrant(grant(1).toBuilder().setID(lease).build());
        Await.until("the lease of alpha has expired", MAX, () -> Dump.leases(alpha).isEmpty());

        assertThat(bravo.lease().leaseTimeToLive(timeToLive(lease)).getKeysList())
                .containsExactly(bytes("bravo/leased"));
    }

    private void assertThatRequestIdsAreSeparate() {
        Request write =
                Request.http(
                        "POST",
                        "/api/v1/txn",
                        "{\"success\": [{\"op\": \"put\", \"key\": \"once\", \"value\": \"v\"}]}");
        var request = io.metastore.api.raftkv.PutRequest.newBuilder().setKey(bytes("once"));
        request.getIdBuilder().setClientId("client").setRequestId("1");
        for (Authority authority : List.of(ofBravo, ofAlpha)) {
            Visitor visitor = visit(DEFAULT, authority, Map.of("Idempotency-Key", "the same"));
            assertThat(visitor.send(write).head())
                    .contains(" 200 ")
                    .doesNotContainIgnoringCase("Replayed");
            assertThat(visitor.send(write).head())
                    .containsIgnoringCase("Idempotency-Replayed=true");
            var stub = RaftKVServiceGrpc.newBlockingStub(visitor.client().channel());
            assertThat(stub.put(request.build()).getRepeated()).isFalse();
            assertThat(stub.put(request.build()).getRepeated()).isTrue();
            assertThat(visitor.client().kv().range(get("once")).getKvs(0).getVersion())
                    .isEqualTo(2);
        }
    }

    private void assertThatLocksAreSeparate() throws IOException {
        try (MetaStore first = connect(ofAlpha);
                MetaStore second = connect(ofAlpha);
                MetaStore other = connect(ofBravo)) {
            Held held = new Mutex(Session.open(first), "lock").tryLock().orElseThrow();
            Mutex rival = new Mutex(Session.open(second), "lock");

            assertThat(rival.tryLock()).isEmpty();
            assertThat(new Mutex(Session.open(other), "lock").tryLock()).isPresent();
            held.close();
            assertThat(rival.lockAsync()).succeedsWithin(Await.patience(MAX));
        }
    }

    private MetaStore connect(Authority authority) throws IOException {
        KeyFiles own = Authority.write(authority.client("app"), launcher.newDirectory());
        return MetaStore.connect(
                ConnectionOptions.of(secure.url())
                        .withTrusted(secure.trusted(), own.certificate(), own.key()));
    }

    private void assertThatTopAndSnapshotsShowOneTenant() {
        var request = TopRequest.newBuilder().setIntervalMillis(2000).build();
        Await.once(
                "top has counted requests",
                () -> {
                    var seen =
                            CompletableFuture.supplyAsync(
                                    () -> alpha.admin().top(request).toString());
                    while (!seen.isDone()) {
                        bravo.kv().put(put("bravo/busy", "v"));
                        alpha.kv().put(put("alpha/busy", "v"));
                    }
                    assertThat(seen.join()).doesNotContain("bravo");
                    return seen.join().contains("alpha/busy");
                });
        var file = new StringBuilder();
        alpha.maintenance()
                .snapshot(SnapshotRequest.getDefaultInstance())
                .forEachRemaining(part -> file.append(part.getBlob().toStringUtf8()));
        assertThat(file.indexOf("alpha/busy")).isPositive();
        assertThat(file.indexOf("bravo")).isNegative();
    }

    private void assertThatRefusalsTellNoNames() {
        Request status = Request.grpc("etcdserverpb.Maintenance/Status", ByteString.EMPTY);

        assertThat(visit(DEFAULT, ofAlpha, Map.of("metastore-tenant", "bravo")).send(status))
                .isEqualTo(
                        visit(DEFAULT, ofAlpha, Map.of("metastore-tenant", "nobody")).send(status));
    }

    private void assertThatNamesChooseOnce() {
        tenants.addOpen("open");
        Client administrator = secure.member().client();
        List.of("alpha", "open", "default")
                .forEach(name -> administrator.inTenant(name).kv().put(put("whose", "of " + name)));
        Request whose = Request.grpc("etcdserverpb.KV/Range", get("whose").toByteString());
        Request page = Request.http("GET", "/kv/whose", "");
        Identity ofCluster = secure.authority().client("root");
        String ofOldClient = "#initially=[%s:2379;other:2379]";

        assertThat(
                        named(host("balancer"), host("balancer"), ofAlpha.client("app"))
                                .send(whose)
                                .toString())
                .contains("of alpha");
        assertThat(named(host("open"), DEFAULT, ofCluster).send(whose).toString())
                .contains("of open");
        assertThat(named(DEFAULT, ofOldClient.formatted(DEFAULT), ofCluster).send(whose).toString())
                .contains("of default");
        assertThat(
                        named(DEFAULT, ofOldClient.formatted("https://" + host("open")), ofCluster)
                                .send(whose)
                                .toString())
                .contains("of open");
        assertThat(named(DEFAULT, "{unreadable}", ofAlpha.client("app")).send(whose).toString())
                .contains("of alpha");
        assertThat(named(DEFAULT, "{unreadable}", ofCluster).send(whose).toString())
                .contains("lead to no tenant");

        Visitor browser = named(host("open"), host("open"), ofCluster);
        assertThat(browser.send(page).toString()).contains("of open");
        for (String other : List.of(host("alpha"), host("in-another-cluster"))) {
            assertThat(browser.askingFor(other).send(page).head()).startsWith("HTTP/2 421");
        }
    }

    private void assertThatTheMemberListLeadsThroughTheBalancer() {
        String name = host("alpha");
        Identity own = ofAlpha.client("app");
        Request list = Request.grpc("etcdserverpb.Cluster/MemberList", ByteString.EMPTY);
        Request gateway = Request.http("POST", "/v3/cluster/member/list", "{}");

        for (String address : List.of(name + ":443", name + ":8443", host("balancer") + ":443")) {
            assertThat(named(name, address, own).send(list).toString()).contains("://" + address);
            assertThat(named(DEFAULT, address, own).send(gateway).toString())
                    .contains("://" + address);
        }
        assertThat(named(name, name, own).send(gateway).toString()).contains("://" + name + ":443");
    }

    private Visitor named(String handshake, String request, Identity own) {
        return secure.visit(DEFAULT, own, Map.of())
                .claiming("https", "https")
                .shakingHandsAs(handshake)
                .askingFor(request);
    }

    private void assertThatTheRevisionOfDefaultStaysOutside() {
        Visitor administrator = secure.visit(DEFAULT, Map.of("metastore-tenant", "alpha"));
        assertThat(administrator.send(Request.http("GET", "/api/v1/revision", "")).toString())
                .contains(" 400 ", "use /api/v1/time");
    }

    private void assertThatTheHandshakeTellsNoNames() throws IOException {
        var client = new Presenter(ofAlpha.client("app"));
        try (SSLSocket socket = connect(secure.url(), client, "TLSv1.3")) {
            assertThat(socket.getSession().getLocalCertificates()).isNotEmpty();
            assertThat(client.offered).noneMatch(name -> name.matches(".*(alpha|bravo).*"));
        }
    }

    /** Before TLS 1.3, a handshake only succeeds if the server has accepted the client. */
    private void assertThatThePeerPortIsClosed() throws IOException {
        String url = secure.member().peerUrl();
        connect(url, new Presenter(secure.authority().member()), "TLSv1.2").close();
        for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
            assertThatThrownBy(
                            () -> {
                                try (SSLSocket socket =
                                        connect(url, new Presenter(ofAlpha.member()), protocol)) {
                                    socket.setSoTimeout(CLOSE_MILLIS_MAX);
                                    new DataInputStream(socket.getInputStream()).readByte();
                                }
                            })
                    .as(protocol)
                    .isInstanceOfAny(SSLException.class, SocketException.class, EOFException.class);
        }
    }

    private SSLSocket connect(String url, Presenter client, String protocol) throws IOException {
        var context =
                (JdkSslContext)
                        new Tls(secure.authority(), null)
                                .builder()
                                .keyManager(client)
                                .protocols(protocol)
                                .build();
        var socket =
                (SSLSocket)
                        context.context()
                                .getSocketFactory()
                                .createSocket("127.0.0.1", URI.create(url).getPort());
        socket.setEnabledProtocols(new String[] {protocol});
        socket.startHandshake();
        return socket;
    }

    private void assertThatAnAlarmStaysInside() {
        var alarm =
                AlarmRequest.newBuilder().setAlarm(AlarmType.CORRUPT).setMemberID(alpha.memberId());
        alpha.maintenance().alarm(alarm.setAction(AlarmAction.ACTIVATE).build());

        for (Client other : List.of(bravo, secure.member().client())) {
            other.kv().put(put("after", "the alarm"));
            assertThat(other.status().getErrorsList()).isEmpty();
        }
        assertThat(new Http(secure.member()).get("/health").statusCode()).isEqualTo(200);
        alpha.maintenance().alarm(alarm.setAction(AlarmAction.DEACTIVATE).build());
    }

    private void assertThatARemovedAuthorityLosesItsConnections() {
        var next = new Authority("next");
        try (WatchStream revoked = alpha.watch();
                WatchStream other = bravo.watch()) {
            revoked.create(watchPrefix("k").build());
            other.create(watchPrefix("k").build());

            tenants.set(
                    "alpha",
                    TenantSettings.newBuilder()
                            .setAuthorities(Texts.newBuilder().addValues(next.text())));

            assertThat(revoked.end().getCode()).isEqualTo(Code.UNAVAILABLE);
            assertThat(alpha.isWritten(MAX, "k", "revoked")).isFalse();
            assertThat(visit(DEFAULT, next, Map.of()).client().kv().range(get("k")).getCount())
                    .isZero();
            bravo.kv().put(put("k", "v"));
            assertThat(other.events(1)).hasSize(1);
        }
    }

    /** Presents its certificate whichever authorities a server asks for, and keeps their names. */
    private static final class Presenter extends X509ExtendedKeyManager {
        private final Identity identity;
        private final List<String> offered = new ArrayList<>();

        Presenter(Identity identity) {
            this.identity = identity;
        }

        @Override
        public String chooseClientAlias(
                String[] types, Principal @Nullable [] issuers, Socket socket) {
            if (issuers != null) {
                Arrays.stream(issuers).map(Principal::getName).forEach(offered::add);
            }
            return "own";
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return identity.chain().toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return identity.key();
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {"own"};
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            throw new UnsupportedOperationException("this is a client");
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            throw new UnsupportedOperationException("this is a client");
        }
    }
}
