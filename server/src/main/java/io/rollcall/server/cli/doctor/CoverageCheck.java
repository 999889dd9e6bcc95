package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.liveness.crashes.PortCoverage;
import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Notes the instances whose crash their home cannot detect early. That is no problem, because their leases still end. */
record CoverageCheck(List<RunningNode> nodes) implements Check {
    @Override
    public List<Finding> run() {
        return nodes.stream()
                .flatMap(node -> Stream.of(
                        stretched(node),
                        note(
                                node,
                                PortCoverage.NOT_ALLOWED,
                                "health.allow does not permit the registered address",
                                "If requests pass NAT or a proxy, add the instances' network to the setting 'health.allow'. If the instances run on the node's machine, add the value 'loopback'."),
                        note(
                                node,
                                PortCoverage.UNREACHED,
                                "the registered port has accepted no probe",
                                "See whether they still run, and have registered the right address and port. If so, let the node through the firewall, or stop the probes with the metadata rollcall.check=none or with 'health.ephemeral: false'."),
                        note(
                                node,
                                PortCoverage.NO_ADDRESS,
                                "the registration has no IP address or no enabled port",
                                "Register both, because the node resolves no name for this.")))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> stretched(RunningNode node) {
        return Optional.ofNullable(node.cluster().stretchedProbeSeconds())
                .map(
                        seconds -> Finding.note(
                                "Node " + node.name() + " probes an instance only every " + seconds
                                        + " s, because its budget is 200 probes a second. The wait before a skip grows by as much.",
                                "A client needs no probes while it keeps a direct connection. Let the clients bypass the load balancer, or add nodes."));
    }

    private static Optional<Finding> note(RunningNode node, PortCoverage gap, String cause, String advice) {
        Map<String, Integer> counts = node.cluster().crashDetection();
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        List<String> examples = node.cluster().crashDetectionExamples().getOrDefault(gap.label(), List.of());
        String names = examples.isEmpty() ? "" : " Examples: " + Words.printable(String.join(", ", examples)) + ".";
        return Optional.ofNullable(counts.get(gap.label()))
                .filter(count -> count > 0)
                .map(count -> Finding.note(
                        "Node " + node.name() + " has no fast crash detection for " + count + " of its " + all
                                + (all == 1 ? " instance: " : " instances: ") + cause + "." + names,
                        advice));
    }
}
