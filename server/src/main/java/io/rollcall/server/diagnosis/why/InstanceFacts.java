package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.health.CheckState.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a node says about one instance: its own document, and its row in the list of its application. */
public record InstanceFacts(InstanceDocument document, ListedInstance listed) {

    /** The status that an operator set. */
    public Optional<String> override() {
        return Optional.ofNullable(document.overriddenStatus());
    }

    /** The other node that keeps the lease. */
    public Optional<String> vouchedBy() {
        return Optional.ofNullable(listed.vouchedBy()).map(Words::printable);
    }

    /** Describes the state of the registry's health check, with its last result if this node has one. */
    public Optional<String> check() {
        return Optional.ofNullable(document.check()).map(this::describe).map(Words::printable);
    }

    private String describe(InstanceDocument.HealthCheck check) {
        if (checkCannotRun()) {
            return "cannot run: " + check.says();
        }
        if (isCheckedElsewhere() && document.health() != null) {
            return check.says() + ", and last found it " + Words.words(document.health());
        }
        return check.says() + (checkIs(Standing.CHECKED) ? " (checked by node " + check.node() + ")" : "");
    }

    /** Whether a check is configured, but invalid or not permitted. */
    public boolean checkCannotRun() {
        return checkIs(Standing.BROKEN) || checkIs(Standing.REFUSED);
    }

    /** Whether only another node has the results of the check. */
    public boolean isCheckedElsewhere() {
        return checkIs(Standing.ELSEWHERE);
    }

    boolean checkIs(Standing standing) {
        return document.check() != null && document.check().standing().equals(standing.name());
    }

    /** Whether callers choose the instance. */
    boolean getsCalls() {
        return document.status().equals("UP") && document.hiddenBy() == null && !listed.skipped();
    }

    boolean isFromNacos() {
        return Marks.isOfNacos(listed.metadata());
    }

    /** Says why the node lists a remembered instance, and for how long. */
    public String whyRemembered() {
        return "remembered from before the node's restart. Its client has not returned, and its lease expires in "
                + Words.time(listed.leaseLeft());
    }

    /** The time between two renewals that the instance has announced. */
    public Duration renewalInterval() {
        return Duration.ofSeconds(
                document.instance().at("/leaseInfo/renewalIntervalInSecs").asLong(LeaseTerms.DEFAULT.renewalSeconds()));
    }

    /** Whether the instance renewed so recently that its client probably runs. */
    public boolean isRenewed() {
        return listed.hasLease()
                && !listed.remembered()
                && !listed.held()
                && listed.sinceRenewal().compareTo(renewalInterval().multipliedBy(2)) < 0;
    }

    /** Returns words such as "5 min ago". A Nacos server does not say when an instance registered. */
    public String registeredWhen(Instant now) {
        Instant at = registeredAt();
        return at.isAfter(Instant.EPOCH) ? Words.time(Duration.between(at, now)) + " ago" : "at an unknown time";
    }

    /**
     * Same as {@link #registeredWhen(Instant)}, but gives no time for a lease from before the node's start. A node that
     * copies an instance learns only when it last changed.
     */
    String registeredWhen(@Nullable HistoryDocument history, Instant now) {
        return listed.hasLease() && precedes(registeredAt(), history) ? "before the restart" : registeredWhen(now);
    }

    /** Whether the last change preceded the node's start. */
    boolean isOlderThan(@Nullable HistoryDocument history) {
        return precedes(
                Instant.ofEpochMilli(
                        document.instance().path("lastUpdatedTimestamp").asLong()),
                history);
    }

    private static boolean precedes(Instant time, @Nullable HistoryDocument history) {
        return history != null && time.isBefore(Instant.parse(history.since()));
    }

    private Instant registeredAt() {
        return Instant.parse(listed.registeredAt());
    }
}
