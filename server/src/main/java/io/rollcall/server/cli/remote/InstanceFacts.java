package io.rollcall.server.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.cli.console.PrintedText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a node says about one instance.
 *
 * @param document the instance with its registered status and the state of its health check
 * @param listed the instance in the list of its application, with its lease
 */
public record InstanceFacts(JsonNode document, JsonNode listed) {
    /** Asks for both. Fails if the instance is not known. */
    public static InstanceFacts ask(InstanceClient instance) {
        JsonNode document = instance.ask("GET", "");
        JsonNode application =
                new KnownNames(instance.node()).application(instance.key().app());
        for (JsonNode listed : application.path("instances")) {
            if (listed.path("id").asText().equals(instance.key().id())) {
                return new InstanceFacts(document, listed);
            }
        }
        throw new KnownNames(instance.node()).unknownInstance(instance.key());
    }

    public String status() {
        return document.path("status").asText();
    }

    /** The status that the instance itself registered. */
    public String ownStatus() {
        return document.path("stated").asText();
    }

    /** The status that an operator set. */
    public Optional<String> override() {
        return text(document, "overriddenStatus");
    }

    public boolean isPersistent() {
        return document.path("mode").asText().equals("persistent");
    }

    /** Whether self-preservation keeps the instance beyond its lease. */
    public boolean isHeld() {
        return listed.path("held").asBoolean();
    }

    /** The other node that keeps the lease. {@link #sinceRenewal} is then the time since it last listed the instance. */
    public Optional<String> vouchedBy() {
        return text(listed, "vouchedBy");
    }

    public Duration sinceRenewal() {
        return Duration.ofSeconds(listed.path("renewedSecondsAgo").asLong());
    }

    public Duration leaseLeft() {
        return Duration.ofSeconds(listed.path("leaseSecondsLeft").asLong());
    }

    /** The time between two renewals that the instance has announced. */
    public Duration renewalInterval() {
        return Duration.ofSeconds(
                document.at("/instance/leaseInfo/renewalIntervalInSecs").asLong(LeaseTerms.DEFAULT.renewalSeconds()));
    }

    /** Whether the instance renewed so recently that its client probably runs. */
    public boolean isRenewed() {
        return !isPersistent() && sinceRenewal().compareTo(renewalInterval().multipliedBy(2)) < 0;
    }

    public Instant registeredAt() {
        // Nodes of the first release have it only in Eureka's form.
        return listed.has("registeredAt")
                ? Instant.parse(listed.path("registeredAt").asText())
                : Instant.ofEpochMilli(
                        document.at("/instance/leaseInfo/registrationTimestamp").asLong());
    }

    public static Optional<String> text(JsonNode object, String field) {
        return object.path(field).isTextual()
                ? Optional.of(PrintedText.printable(object.path(field).asText()))
                : Optional.empty();
    }
}
