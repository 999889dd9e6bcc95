package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The parts of a Kubernetes EndpointSlice that the mapping needs. Only {@link ListPage}'s mapper writes the fields. */
final class EndpointSlice {
    String namespace = "";
    String service = "";

    @JsonProperty
    String addressType = "";

    List<NamedPort> ports = List.of();

    @JsonProperty
    List<Endpoint> endpoints = List.of();

    @JsonProperty
    void setMetadata(ObjectMeta metadata) {
        namespace = metadata.namespace;
        service = metadata.labels.getOrDefault("kubernetes.io/service-name", "");
    }

    @JsonProperty
    void setPorts(List<NamedPort> all) {
        ports = NamedPort.tcp(all);
    }

    /** With {@code publishNotReadyAddresses}, {@code ready} is true even for a failing or terminating pod. */
    record Conditions(@Nullable Boolean ready, @Nullable Boolean serving, boolean terminating) {}

    /** One pod, or another address of a Service. A missing text is empty. */
    static final class Endpoint {
        String address = "";
        String pod = "";

        @JsonProperty
        String zone = "";

        @JsonProperty
        Conditions conditions = new Conditions(null, null, false);

        @JsonProperty
        void setAddresses(List<String> all) {
            address = all.isEmpty() ? "" : all.get(0);
        }

        @JsonProperty
        void setTargetRef(ObjectMeta target) {
            pod = target.name;
        }

        PodState state() {
            boolean isServing = Objects.requireNonNullElse(conditions.serving, true);
            if (conditions.terminating) {
                return isServing ? PodState.TERMINATING : PodState.STOPPED;
            }
            return Objects.requireNonNullElse(conditions.ready, true) && isServing
                    ? PodState.READY
                    : PodState.NOT_READY;
        }
    }
}
