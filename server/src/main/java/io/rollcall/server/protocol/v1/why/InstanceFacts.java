package io.rollcall.server.protocol.v1.why;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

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

    /** What the health check of the registry says. */
    public Optional<String> check() {
        return Optional.ofNullable(document.check())
                .map(InstanceDocument.HealthCheck::says)
                .map(Words::printable);
    }

    /** The time between two renewals that the instance has announced. */
    public Duration renewalInterval() {
        return Duration.ofSeconds(
                document.instance().at("/leaseInfo/renewalIntervalInSecs").asLong(LeaseTerms.DEFAULT.renewalSeconds()));
    }

    /** Whether the instance renewed so recently that its client probably runs. */
    public boolean isRenewed() {
        return !listed.isPersistent()
                && listed.sinceRenewal().compareTo(renewalInterval().multipliedBy(2)) < 0;
    }

    public Instant registeredAt() {
        // Nodes of the first release have it only in Eureka's form.
        return listed.registeredAt() != null
                ? Instant.parse(listed.registeredAt())
                : Instant.ofEpochMilli(document.instance()
                        .at("/leaseInfo/registrationTimestamp")
                        .asLong());
    }
}
