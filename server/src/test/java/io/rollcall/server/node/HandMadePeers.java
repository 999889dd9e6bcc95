package io.rollcall.server.node;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes the place of the replication, for tests that exchange the messages of peers themselves. */
public class HandMadePeers implements Feature, Feature.Part, Peers {
    private final DeliveryTracker.Others others;
    private final PeerQuestions questions = new PeerQuestions((inquiry, whenAll) -> whenAll.accept(Map.of()));

    public HandMadePeers(DeliveryTracker.Others others) {
        this.others = others;
    }

    @Override
    public Part open(NodeContext node) {
        return this;
    }

    @Override
    public Optional<Peers> peers() {
        return Optional.of(this);
    }

    @Override
    public PeerQuestions questions() {
        return questions;
    }

    @Override
    public ClusterView view() {
        return ClusterReport.alone(new NodeId("alone", 1)).view();
    }

    @Override
    public void ask(PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
        others.ask(query, whenAll);
    }
}
