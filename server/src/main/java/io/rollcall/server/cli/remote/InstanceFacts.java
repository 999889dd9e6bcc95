package io.rollcall.server.cli.remote;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.protocol.v1.document.ApplicationDocument;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What a node says about one instance: its own document, and its row in the list of its application. */
public record InstanceFacts(InstanceDocument document, ListedInstance listed) {

    /** Asks for both. Fails if the instance is not known. */
    public static InstanceFacts ask(InstanceClient instance) {
        InstanceDocument document = instance.document();
        KnownNames names = new KnownNames(instance.node());
        ApplicationDocument application = instance.node()
                .as(ApplicationDocument.class, names.application(instance.key().app()));
        return application.instances().stream()
                .filter(listed -> listed.id().equals(instance.key().id()))
                .map(listed -> new InstanceFacts(document, listed))
                .findFirst()
                .orElseThrow(() -> names.unknownInstance(instance.key()));
    }

    /** The status that an operator set. */
    public Optional<String> override() {
        return Optional.ofNullable(document.overriddenStatus());
    }

    /** The other node that keeps the lease. */
    public Optional<String> vouchedBy() {
        return Optional.ofNullable(listed.vouchedBy()).map(PrintedText::printable);
    }

    /** What the health check of the registry says. */
    public Optional<String> check() {
        return Optional.ofNullable(document.check())
                .map(InstanceDocument.HealthCheck::says)
                .map(PrintedText::printable);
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
