package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.registry.history.EventDetail;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceAddress;
import io.rollcall.server.registry.history.InstanceEvent;
import io.rollcall.server.registry.history.StateHistory;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Liveness;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance that gets no calls, or cannot answer them.
 *
 * @param since the time of the loss; null if the node does not remember that time
 * @param goneAt the time of the removal; null while the instance is listed
 * @param isFailure false if a request has cancelled or drained it
 */
public record LostInstance(
        InstanceKey key,
        @Nullable InstanceAddress address,
        @Nullable Instant since,
        @Nullable Instant goneAt,
        String cause,
        String says,
        boolean isFailure) {

    static LostInstance held(LiveInstance listed, Holds holds, List<InstanceEvent> events) {
        HoldReason reason = holds.reason(listed.key()).orElseThrow();
        return new LostInstance(
                listed.key(),
                address(listed),
                startOfHold(events).map(LostInstance::time).orElse(null),
                null,
                "HELD",
                StateHistory.describe(reason, holds.liveness(listed) == Liveness.SKIPPED),
                !listed.isDrained());
    }

    /** Returns the first event of a hold that no later event has ended. */
    private static Optional<InstanceEvent> startOfHold(List<InstanceEvent> events) {
        InstanceEvent start = null;
        for (InstanceEvent event : events) {
            if (event.type().isHold()) {
                start = start == null ? event : start;
            } else if (event.type() == EventType.RELEASED || event.type() == EventType.REGISTERED) {
                start = null;
            }
        }
        return Optional.ofNullable(start);
    }

    /** Explains a listed instance that is not UP. A starting instance is lost only if it failed before. */
    static Optional<LostInstance> notUp(LiveInstance listed, List<InstanceEvent> events) {
        InstanceStatus status = listed.status();
        if (status == InstanceStatus.STARTING) {
            return last(events, event -> event.detail() != null && event.changesAvailability())
                    .filter(InstanceEvent::isFailure)
                    .map(loss -> new LostInstance(
                            listed.key(),
                            address(listed),
                            time(loss),
                            null,
                            status.name(),
                            loss.says() + ". It is starting again",
                            true));
        }
        Optional<InstanceEvent> cause = last(
                events,
                event -> event.status() == status
                        || (status == InstanceStatus.OUT_OF_SERVICE
                                && listed.isInMaintenance()
                                && event.type() == EventType.MAINTENANCE_STARTED));
        return Optional.of(new LostInstance(
                listed.key(),
                address(listed),
                cause.map(LostInstance::time).orElse(null),
                null,
                status.name(),
                cause.map(InstanceEvent::says).orElse("is " + status),
                !listed.isDrained()));
    }

    /** Explains an instance that is not listed. Empty if it has never been listed. */
    public static Optional<LostInstance> gone(InstanceKey key, List<InstanceEvent> events) {
        return last(events, event -> event.detail() instanceof EventDetail.Gone)
                .map(end -> gone(key, end, events.subList(0, events.lastIndexOf(end))));
    }

    /**
     * Explains an instance that the event {@code end} removed. If the instance was already held, DOWN or hidden, its loss
     * dates from that earlier event.
     */
    private static LostInstance gone(InstanceKey key, InstanceEvent end, List<InstanceEvent> earlier) {
        Optional<InstanceEvent> start = last(earlier, InstanceEvent::changesAvailability)
                .filter(event -> event.isFailure() || event.status() == InstanceStatus.DOWN);
        Optional<InstanceEvent> hold = startOfHold(earlier);
        Optional<String> first = start.map(InstanceEvent::says)
                .or(() -> hold.map(event -> event.type() == EventType.CRASHED ? "crashed" : "was suspected dead"));
        return new LostInstance(
                key,
                end.address(),
                time(Stream.of(start, hold)
                        .flatMap(Optional::stream)
                        .min(Comparator.comparingLong(InstanceEvent::atMillis))
                        .orElse(end)),
                time(end),
                end.type().name(),
                first.map(words -> words + ", and later ").orElse("") + end.says(),
                end.isFailure());
    }

    boolean wentBefore(Instant time) {
        return goneAt != null && goneAt.isBefore(time);
    }

    /** Returns the time of the removal, or else the time of the loss; null if unknown. */
    @Nullable
    Instant changedAt() {
        return goneAt != null ? goneAt : since;
    }

    OutageDocument.Lost document() {
        return new OutageDocument.Lost(
                key.id(),
                address == null ? null : address.ipAndPort(),
                address == null ? null : address.placement().host(),
                address == null
                        ? null
                        : Documents.textOrNull(address.placement().zone()),
                since == null ? null : since.toString(),
                cause,
                says);
    }

    private static InstanceAddress address(LiveInstance listed) {
        return InstanceAddress.of(listed.encoded().instance());
    }

    private static Instant time(InstanceEvent event) {
        return Instant.ofEpochMilli(event.atMillis());
    }

    private static Optional<InstanceEvent> last(List<InstanceEvent> events, Predicate<InstanceEvent> wanted) {
        return events.stream().filter(wanted).reduce((first, second) -> second);
    }
}
