package io.rollcall.server.diagnosis.findings;

import static io.rollcall.server.diagnosis.findings.Sentences.instances;
import static io.rollcall.server.diagnosis.findings.Sentences.lookAt;
import static io.rollcall.server.platform.logging.Words.ended;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.FailedOver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Judges the copies that a node has of its remotes, and its failovers. */
final class RemoteRules {
    private static final int MOST_FAILOVERS = 20;

    private RemoteRules() {}

    static List<Finding> of(String node, List<RemoteReport> remotes) {
        List<Finding> found = new ArrayList<>();
        for (RemoteReport remote : remotes) {
            Long read = remote.readMillisAgo();
            String copy = "Node " + node + " lists " + instances(remote.instances()) + " of remote " + remote.name()
                    + (read == null
                            ? ", which it has not read yet"
                            : ", read " + Words.time(Duration.ofMillis(read)) + " ago");
            if (remote.failure() != null) {
                found.add(Finding.problem(
                        ended(copy + ": " + remote.failure()),
                        lookAt("that registry, and the setting 'remotes' of node " + node)));
            } else if (remote.retained() > 0) {
                found.add(Finding.note(copy + ". The remote seems to have restarted, so " + remote.retained()
                        + " of them stay for a lease without it."));
            } else if (remote.note() != null && remote.serviceNotes().isEmpty()) {
                found.add(Finding.note(copy + ". " + remote.note()));
            } else {
                found.add(Finding.ok(ended(copy)));
            }
        }
        return found;
    }

    /** The page omits these notes, because a Service may be left out on purpose, and its banner would never end. */
    static List<Finding> ofServices(List<RemoteReport> remotes) {
        List<Finding> found = new ArrayList<>();
        for (RemoteReport remote : remotes) {
            remote.serviceNotes().forEach(note -> found.add(Finding.note(note)));
            if (remote.serviceNotes().size() >= RemoteReport.MOST_SERVICE_NOTES) {
                found.add(
                        Finding.note("Remote " + remote.name() + " may have more such Services.", "rollcall why APP"));
            }
        }
        return found;
    }

    /** Only notes, because a namespace may get instances later. */
    static List<Finding> ofFallbacks(ClusterDocument cluster) {
        List<Finding> found = new ArrayList<>();
        List<String> remotes =
                cluster.remotes().stream().map(RemoteReport::name).toList();
        for (String name : cluster.unknownFallbacks()) {
            found.add(Finding.note(
                    "The fallback " + name + " of node " + cluster.node()
                            + " is neither a remote nor a namespace with instances, so nothing can fail over to it.",
                    lookAt("the setting 'fallback' of node " + cluster.node()
                            + (remotes.isEmpty() ? "" : "; its remotes are: " + String.join(", ", remotes)))));
        }
        return found;
    }

    /** Only notes, because callers are served, and a drain may be intended. */
    static List<Finding> ofFailovers(String node, List<FailedOver> failovers) {
        List<Finding> found = new ArrayList<>();
        for (FailedOver each : failovers.subList(0, Math.min(MOST_FAILOVERS, failovers.size()))) {
            found.add(Finding.note(
                    "Node " + node + " serves " + Words.printable(each.app()) + " of namespace " + each.namespace()
                            + " from " + each.origin() + ", because " + Borrowed.reason(each) + ".",
                    "rollcall why --namespace " + each.namespace() + " " + Words.argument(each.app())));
        }
        if (failovers.size() > MOST_FAILOVERS) {
            found.add(Finding.note("Node " + node + " serves " + failovers.size() + " applications from a fallback."));
        }
        return found;
    }
}
