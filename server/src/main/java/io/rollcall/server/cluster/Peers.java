package io.rollcall.server.cluster;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The other nodes of the cluster. Thread-safe. */
public interface Peers extends DeliveryTracker.Others {
    /** The links to them at this moment. */
    ClusterView view();

    /**
     * Sends a question to each of them, and returns the answers by name within a few seconds. Only the page may ask with a
     * JSON object: earlier releases fail on any other.
     */
    default void inquire(PeerRequest.Inquiry inquiry, Consumer<Map<String, Optional<PeerAnswer.Insight>>> whenAll) {
        whenAll.accept(Map.of());
    }

    /** Adds a function that answers their questions, or returns the empty text. It must not wait. */
    default void onInquiry(UnaryOperator<String> answerer) {}

    /** Answers one question without parameters. The supplier must not wait. */
    default void answer(PeerRequest.Inquiry inquiry, Supplier<String> answer) {
        onInquiry(question -> question.equals(inquiry.question()) ? answer.get() : "");
    }

    /** The name of the synchronized node from which this one has copied the registry at its start. */
    default Optional<String> copiedFrom() {
        return Optional.empty();
    }
}
