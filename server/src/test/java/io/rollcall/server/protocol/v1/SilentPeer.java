package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Silence;
import io.rollcall.server.node.LocalNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A peer of a {@link LocalNode} that registers instances with one message and then never answers. */
public final class SilentPeer {
    static final NodeId ID = new NodeId("silent", LocalNode.START.toEpochMilli());

    private static final Duration NOTICED_AFTER = Duration.ofSeconds(5);

    private SilentPeer() {}

    /** Registers instances of the peer, and then advances the clock by {@code time}. */
    public static void fallSilent(LocalNode node, Duration time, String... ids) {
        List<OutboxItem.Write> writes = new ArrayList<>();
        for (String id : ids) {
            Instance instance = LocalNode.instance("AWAY", id);
            EncodedInstance stated = EncodedInstance.of(instance);
            Version version = new Version(
                    instance.lastDirtyTimestamp(), ID.incarnation(), false, 0, false, stated.contentHash(), ID);
            Dot dot = new Dot(ID, writes.size() + 1L);
            writes.add(new OutboxItem.Write.Whole(new InstanceRecord(instance.key(), version, stated, null, dot)));
        }
        OutboxItem.Summary.Progress alive = new OutboxItem.Summary.Progress(ID, ids.length, 1);
        PeerRequest.Batch batch = new PeerRequest.Batch(List.of(
                new OutboxItem.Push(0, ids.length, writes),
                new OutboxItem.Summary(List.of(alive), new TreeMap<>(), List.of())));
        node.replica.peering().runLocked(parts -> parts.streams.receive(ID, batch));
        node.pass(NOTICED_AFTER);
        node.replica.peering().runLocked(parts -> parts.silentHomes.reported(ID, Silence.HELD, alive.beat()));
        node.pass(time.minus(NOTICED_AFTER));
    }
}
