package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.JsonValues.eachField;
import static io.rollcall.server.remotes.kubernetes.JsonValues.field;

import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.util.List;

/** The parts of a Kubernetes EndpointSlice that the mapping needs. Only the constructors write the fields. */
final class EndpointSlice {
    String namespace = "";
    String service = "";
    String addressType = "";
    List<NamedPort> ports = List.of();
    List<Endpoint> endpoints = List.of();

    EndpointSlice(JsonParser json) throws IOException {
        eachField(json, key -> {
            switch (key) {
                case "metadata" -> eachField(json, name -> readMetadata(name, json));
                case "addressType" -> addressType = Json.text(json);
                case "ports" -> ports = NamedPort.readTcp(json);
                case "endpoints" -> endpoints = JsonValues.list(json, Endpoint::new);
                default -> {}
            }
        });
    }

    private void readMetadata(String key, JsonParser json) throws IOException {
        switch (key) {
            case "namespace" -> namespace = Json.text(json);
            case "labels" -> field(json, "kubernetes.io/service-name", () -> service = Json.text(json));
            default -> {}
        }
    }

    /** One pod, or another address of a Service. A missing text is empty. */
    static final class Endpoint {
        String address = "";
        String pod = "";
        String zone = "";
        private boolean isReady = true;
        private boolean isServing = true;
        private boolean isTerminating;

        private Endpoint(JsonParser json) throws IOException {
            eachField(json, key -> {
                switch (key) {
                    case "addresses" -> address = JsonValues.firstText(json);
                    case "targetRef" -> field(json, "name", () -> pod = Json.text(json));
                    case "zone" -> zone = Json.text(json);
                    case "conditions" -> eachField(json, condition -> readCondition(condition, json));
                    default -> {}
                }
            });
        }

        /** With {@code publishNotReadyAddresses}, {@code ready} is true even for a failing or terminating pod. */
        private void readCondition(String condition, JsonParser json) throws IOException {
            switch (condition) {
                case "ready" -> isReady = !Json.text(json).equals("false");
                case "serving" -> isServing = !Json.text(json).equals("false");
                case "terminating" -> isTerminating = Json.text(json).equals("true");
                default -> {}
            }
        }

        PodState state() {
            if (isTerminating) {
                return isServing ? PodState.TERMINATING : PodState.STOPPED;
            }
            return isReady && isServing ? PodState.READY : PodState.NOT_READY;
        }
    }
}
