package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.PeerReplicator;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.PatientEnvironment;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.Wiretap;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes: "n", which a test observes; "healthy", an ordinary second node; and "odd", which sends like a node but
 * answers through WireMock with whatever the test defines.
 */
public final class OddCluster implements AutoCloseable {
    public static final long DIRTY = 1_763_800_000_000L;

    private final Wiretap toNode = new Wiretap(0);
    private final Wiretap toHealthy = new Wiretap(0);
    private final Wiretap fromOdd = new Wiretap(0);
    public final VirtualTime time = new VirtualTime();
    private final VirtualTime.VirtualLoop loop = time.loop("odd");
    private final Environment environment = new PatientEnvironment(Environment.HttpTuning.DEFAULT);
    private final Wiretap toOdd = Misbehaviour.link(0);
    private final PeerReplicator oddReplicator;
    public final Replica odd;
    public final SigningPeer signing;
    public final WireMockServer mock;
    public final LocalNode node;
    public final LocalNode healthy;

    /** @param sending wraps the odd node's transport */
    public OddCluster(Path folder, UnaryOperator<PeerTransport> sending) {
        Path secretFile = RollcallProcess.secretFile(folder);
        ClusterSecret secret = ClusterSecret.read(secretFile);
        odd = new Replica(
                new NodeId("odd", time.millis()),
                ReplicaSettings.DEFAULT,
                time,
                time::nanos,
                new DigestKey(3, 4),
                change -> {});
        PeerTransport transport = new HttpPeerTransport(
                Sender.client(environment, loop),
                secret,
                odd::self,
                new SecureRandom(),
                HttpPeerTransport.MAX_ANSWER_BYTES);
        oddReplicator = new PeerReplicator(
                odd,
                sending.apply(time.waitingFor(transport)),
                loop,
                new SplittableRandom(1),
                ReplicatorSettings.DEFAULT,
                query -> new PeerAnswer.Watching(PeerAnswer.Watching.State.NOT_READY, 0, 0, 0, Duration.ZERO),
                nanos -> {});
        signing = new SigningPeer(secret, oddReplicator::answer);
        mock = new WireMockServer(TlsMock.options().extensions(signing));
        mock.start();
        toOdd.leadTo(mock.port());
        healthy = start("healthy", secretFile, toNode, toHealthy);
        node = start("n", secretFile, toHealthy, toNode);
        fromOdd.leadTo(node.port());
        oddReplicator.peers(Set.of(Sender.at(fromOdd.port()), Sender.at(healthy.port())));
        oddReplicator.start();
        settle();
    }

    private LocalNode start(String name, Path secretFile, Wiretap other, Wiretap own) {
        LocalNode started = LocalNode.with(
                        "limits.instances=10000",
                        "cache-mib=0",
                        "name=" + name,
                        "sync.timeout=2s",
                        "cluster-secret-file=" + secretFile,
                        "peers=http://127.0.0.1:" + other.port() + ",http://127.0.0.1:" + toOdd.port())
                .on(time)
                .start();
        own.leadTo(started.port());
        return started;
    }

    private boolean isWhole() {
        return cluster(node).path("mesh").path("whole").asBoolean()
                && cluster(healthy).path("mesh").path("whole").asBoolean()
                && odd.isSynced()
                && cluster(node).path("nodes").findValues("vouchedMillisAgo").stream()
                                .filter(JsonNode::isNumber)
                                .count()
                        >= 2;
    }

    public static JsonNode cluster(LocalNode of) {
        return of.json("/api/v1/cluster");
    }

    /** Returns the counters of node n. */
    public Map<String, Long> counters() {
        Map<String, Long> counters = new TreeMap<>();
        cluster(node)
                .path("counters")
                .properties()
                .forEach(one -> counters.put(one.getKey(), one.getValue().asLong()));
        return counters;
    }

    /** Waits until all three nodes are connected and in sync. */
    public void settle() {
        time.passUntil("all is well", this::isWhole);
    }

    /** Returns the bytes exchanged by node n and the healthy node since the last call. */
    public int bytesOfThePair() {
        return toNode.heardThere().length()
                + toNode.heardBack().length()
                + toHealthy.heardThere().length()
                + toHealthy.heardBack().length();
    }

    /** Returns node n's report about its link to the odd node. */
    public JsonNode oddLink() {
        for (JsonNode peer : cluster(node).path("peers")) {
            if (peer.path("address").asText().endsWith(":" + toOdd.port())) {
                return peer;
            }
        }
        throw new AssertionError("the odd node is no peer of n");
    }

    /** Returns the number of failed requests from node n to the odd node. */
    public long failures(PeerRequest.Kind kind) {
        return oddLink().path("traffic").path(kind.path()).path("failures").asLong();
    }

    public static RegisteredInstance instance(String id, long dirty, String said) {
        Instance instance = Instances.up("SHOP", id)
                .withLease(new LeaseTerms(30, 90))
                .withLastDirtyTimestamp(dirty)
                .withMetadata(Map.of("said", said));
        return Instances.registered(instance);
    }

    public static InstanceKey key(String id) {
        return new InstanceKey("SHOP", id);
    }

    /** Registers an instance at the odd node, which becomes its home, and waits until node n has it. */
    public void registerAtOdd(String id) {
        odd.register(instance(id, DIRTY, "first"), RequestOrigin.CLIENT);
        awaitSaid(node, id, "first");
    }

    public void registerAtNode(String id, long dirty, String said) {
        node.register(instance(id, dirty, said));
    }

    public void renewAtNode(String id) {
        node.put("/eureka/apps/SHOP/" + id).expect(200);
    }

    public void awaitSaid(LocalNode at, String id, String said) {
        time.passUntil(id + " says " + said, () -> said.equals(said(at.find("SHOP", id))));
    }

    public static @Nullable String said(@Nullable LiveInstance stored) {
        return stored == null ? null : stored.encoded().instance().metadata().get("said");
    }

    public boolean isHome(LocalNode of, String id) {
        LiveInstance stored = of.find("SHOP", id);
        return stored != null && stored.lease().isHome();
    }

    /** Returns a record of the odd node. */
    public InstanceRecord oddRecord(String id) {
        return odd.peering().callLocked(parts -> parts.state.table().requireInstance(key(id)));
    }

    /** Encodes an answer of the odd node. */
    public byte[] encoded(PeerAnswer answer) {
        return PeerCodec.encode(odd.self(), 0, answer);
    }

    /** Drops all further messages from the odd node to node n. */
    public void muteOdd() {
        fromOdd.leadTo(0);
    }

    public void unmuteOdd() {
        fromOdd.leadTo(node.port());
    }

    /** Checks that a registration at node n reaches the healthy node well before any timeout. */
    public void assertHealthyStaysFast() {
        String id = "fast-" + time.nanos();
        registerAtNode(id, DIRTY, "fast");
        time.pass(Duration.ofMillis(100));
        assertThat(said(healthy.find("SHOP", id))).isEqualTo("fast");
    }

    /** Lets the odd node answer a route incorrectly. */
    void misbehave(String path, Misbehaviour misbehaviour) {
        mock.stubFor(WireMock.post(path).willReturn(misbehaviour.answer()));
        time.expectNoAnswer(url -> misbehaviour.takesLong() && url.endsWith(":" + toOdd.port() + path));
    }

    void behave() {
        mock.resetMappings();
        time.expectNoAnswer(url -> false);
    }

    @Override
    public void close() {
        oddReplicator.finish(Duration.ZERO, left -> {});
        node.close();
        healthy.close();
        mock.stop();
        environment.close();
        loop.close();
        List.of(toNode, toHealthy, toOdd, fromOdd).forEach(Wiretap::close);
    }
}
