package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/** The metadata of a Kubernetes object, or a reference to one. */
final class ObjectMeta {
    @JsonProperty
    String namespace = "";

    @JsonProperty
    String name = "";

    @JsonProperty
    Map<String, String> labels = Map.of();

    @JsonProperty
    Map<String, String> annotations = Map.of();
}
