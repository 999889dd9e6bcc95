package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Claim;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One address of the service, which processes use one after the other. Each step goes to a node and to the model. */
final class Address {
    /** Only this address is on loopback, so only it asks for health checks. */
    static final int CHECKED = 1;

    final int number;
    final String ip;
    final InstanceModel model;

    private final VirtualCluster cluster;
    private final CheckedPort port;
    private @Nullable InstanceWriter process;

    Address(int number, VirtualCluster cluster, CheckedPort port) {
        this.number = number;
        this.cluster = cluster;
        this.port = port;
        ip = number == CHECKED ? "127.0.0.1" : "10.0.1." + number;
        model = new InstanceModel(cluster::second);
    }

    Optional<InstanceWriter> process() {
        return Optional.ofNullable(process);
    }

    /** Whether the step is possible now, and the docs give its result. */
    boolean allows(Step step) {
        boolean isListed = model.isListed() && !model.isVague();
        return switch (step.verb()) {
            case REGISTER -> model.needsClearing() ? !model.isListed() : !model.isAtBorder(clientOf(step));
            case CLEAR -> model.needsClearing() && process != null && model.isListed();
            case CRASH, RECONNECT -> process != null;
            case TOGGLE_CHECK -> number == CHECKED;
            case SET, EUREKA_METADATA -> isListed && !step.values().isEmpty();
            case NACOS_UPDATE -> isListed && (model.kind().isNacos() || !step.has("healthy"));
            case EUREKA_REMOVE_OVERRIDE ->
                isListed
                        && (step.has("status")
                                || !(model.status.isPersistent || model.kind().isNacos()));
            default -> isListed;
        };
    }

    void take(Step step, VirtualNode node) {
        switch (step.verb()) {
            case REGISTER -> register(step, node);
            case CANCEL -> cancel(node);
            case CLEAR -> {
                expectGood(node.send("DELETE " + path() + "/override"));
                set(Map.of("weight", "none", "version", "none", "owner", "none"), node);
                cancel(node);
                model.cleared();
            }
            case CRASH -> crash();
            case RECONNECT -> process().ifPresent(InstanceWriter::disconnect);
            case SET -> set(step.values(), node);
            case NACOS_UPDATE -> update(step, node);
            case CHANGE_MODE -> {
                expectGood(node.send("POST " + path() + "/mode?ephemeral=" + model.status.isPersistent));
                model.modeChanged();
                model.home.registered(cluster.members().stream()
                        .filter(VirtualNode::isRunning)
                        .toList());
                process().ifPresent(writer -> writer.setPersistent(model.status.isPersistent));
            }
            case TOGGLE_CHECK -> {
                port.toggle();
                model.togglePort();
            }
            default -> {
                expectGood(node.send(edit(step)));
                model.operatorChanged();
            }
        }
    }

    /** Changes the model, and returns the request that does the same. */
    private String edit(Step step) {
        String eureka = "/eureka/apps/ORDERS/" + ip + ":8080";
        String status = step.text("status", "OUT_OF_SERVICE");
        return switch (step.verb()) {
            case EUREKA_OVERRIDE -> {
                model.status.eurekaOverride(status);
                yield "PUT " + eureka + "/status?value=" + status;
            }
            case EUREKA_REMOVE_OVERRIDE -> {
                model.status.eurekaRemoveOverride(step.text("status", "UNKNOWN"));
                yield "DELETE " + eureka + "/status" + (step.has("status") ? "?value=" + status : "");
            }
            case EUREKA_METADATA -> {
                model.status.eurekaMetadata(step.values());
                yield "PUT " + eureka + "/metadata?" + join(step.values(), "=", "&");
            }
            case REMOVE_OVERRIDE -> {
                model.status.removeOverride();
                yield "DELETE " + path() + "/override";
            }
            default -> {
                model.status.override(status);
                yield "PUT " + path() + "/override?status=" + status;
            }
        };
    }

    InstanceWriter.Kind clientOf(Step registration) {
        return process != null || model.isListed()
                ? model.kind()
                : InstanceWriter.Kind.valueOf(
                        registration.text("by", model.kind().name()));
    }

    /** A listed instance keeps its client's kind and its mode. */
    private void register(Step step, VirtualNode node) {
        if (process == null) {
            InstanceWriter.Kind kind = clientOf(step);
            boolean isPersistent = model.isListed() ? model.status.isPersistent : step.has("persistent");
            process = kind.create(ip, cluster, cluster.members().indexOf(node), new Random(number));
            process.setPersistent(isPersistent);
            reportToModel(process);
            process.readRarely();
            model.processStarts(kind, process.leaseSeconds, isPersistent);
        }
        boolean isNacos = process.kind.isNacos();
        String status = step.text("status", "UP");
        if (isNacos && !status.equals("UP") && !status.equals("OUT_OF_SERVICE")) {
            status = "DOWN";
        }
        boolean isUnhealthy = status.equals("DOWN") || (status.equals("OUT_OF_SERVICE") && step.has("unhealthy"));
        int before = model.registrations;
        process.register(new Claim(
                status,
                !(isNacos && isUnhealthy),
                Math.max(isNacos ? 0 : 1, step.number("weight", 1)),
                step.text("version", "1"),
                number == CHECKED && step.has("check") ? port.number : 0));
        if (model.registrations == before) {
            throw new Mismatch(number, "the nodes refuse the registration");
        }
    }

    private void reportToModel(InstanceWriter writer) {
        writer.reportTo(new InstanceWriter.Listener() {
            @Override
            public void registered(Claim claim) {
                model.registered(claim);
                model.home.registered(List.of(writer.lastNode()));
            }

            @Override
            public void renewed(boolean isAccepted) {
                model.renewed(isAccepted);
                if (isAccepted) {
                    model.home.renewed(writer.lastNode());
                }
            }
        });
    }

    private void cancel(VirtualNode node) {
        if (process == null) {
            expectGood(node.send("DELETE " + path()));
        } else if (!process.cancel()) {
            throw new Mismatch(number, "the nodes refuse the cancel");
        }
        process = null;
        model.cancelled();
    }

    private void crash() {
        int staysSeconds = process().orElseThrow().crash();
        process = null;
        if (model.kind() == InstanceWriter.Kind.NACOS_GRPC) {
            model.connectionClosed(staysSeconds);
        }
    }

    private void set(Map<String, String> values, VirtualNode node) {
        Map<String, String> metadata = new TreeMap<>(values);
        Map<String, Object> patch = new TreeMap<>(Map.of("metadata", metadata));
        Optional.ofNullable(metadata.remove("weight")).ifPresent(weight -> patch.put("weight", weight));
        String json = JsonText.write(patch).replace("\"none\"", "null");
        expectGood(node.send(
                node.port, VirtualNode.request("PATCH /api/v1/applications/ORDERS/values?id=" + ip + ":8080", json)));
        values.forEach(model.status::set);
    }

    private void update(Step step, VirtualNode node) {
        Map<String, String> fields = new TreeMap<>(step.arguments());
        fields.keySet().retainAll(Set.of("weight", "enabled", "healthy"));
        Map<String, String> metadata = step.without("weight").values();
        if (!metadata.isEmpty()) {
            fields.put("metadata", join(metadata, "%3D", ","));
        }
        fields.putAll(Map.of(
                "serviceName",
                "orders",
                "ip",
                ip,
                "port",
                "8080",
                "ephemeral",
                Boolean.toString(!model.status.isPersistent)));
        expectGood(node.send(
                node.nacosPort, VirtualNode.request("PUT /nacos/v1/ns/instance?" + join(fields, "=", "&"), "")));
        step.values().forEach(model.status::nacosValue);
        if (step.has("enabled")) {
            model.status.nacosEnabled(Boolean.parseBoolean(fields.get("enabled")));
            model.operatorChanged();
        }
        if (step.has("healthy")) {
            model.status.nacosHealthy(Boolean.parseBoolean(fields.get("healthy")));
            model.operatorChanged();
        }
    }

    private String path() {
        return "/api/v1/instances/ORDERS/" + ip + ":8080";
    }

    private static String join(Map<String, String> pairs, String equals, String separator) {
        return pairs.entrySet().stream()
                .map(pair -> pair.getKey() + equals + pair.getValue())
                .collect(Collectors.joining(separator));
    }

    private void expectGood(HttpAnswer answer) {
        if (!answer.isGood()) {
            throw new Mismatch(number, "the node answers " + answer.status() + " " + answer.text());
        }
    }
}
