package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Wait;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one round of a request.
 *
 * @param delayLeft null unless the request waits for the delay or the stable time
 */
record Progress(
        State state,
        String message,
        @Nullable Wait waitsFor,
        @Nullable Duration delayLeft,
        List<String> nodes,
        List<Finding> findings) {

    /**
     * An instance with a problem.
     *
     * @param problem continues a sentence that begins with the instance
     */
    record Finding(LiveInstance instance, String problem) {
        String describe(MaintenanceRequest request) {
            return Excerpt.of(instance.key().id(), Inventory.MAX_TEXT) + " of "
                    + request.name(StoredName.of(instance.key())) + " " + problem;
        }
    }

    /** Many requests may wait at once, so each keeps only the findings that its answer shows. */
    Progress {
        findings = findings.stream().limit(mostRows(state)).toList();
    }

    private static int mostRows(State state) {
        return state == State.WAITING ? 100 : Inventory.MAX_LISTED;
    }

    static Progress of(State state, String message, List<Finding> findings) {
        return new Progress(state, message, null, null, List.of(), findings);
    }

    static Progress waiting(Wait wait, String subject, List<String> nodes, List<Finding> findings) {
        return new Progress(State.WAITING, "waiting for " + subject, wait, null, nodes, findings);
    }

    static Progress waitingForNodes(List<String> nodes, ClusterView cluster) {
        boolean isOneWay = cluster.peers().stream()
                .anyMatch(peer -> nodes.contains(peer.name())
                        && peer.link() == ClusterView.Link.DOWN
                        && peer.life() == ClusterView.Life.CALLING);
        String advice = isOneWay
                ? "a link works only towards this node, so choose another node with --at"
                : "if it is switched off, add"
                        + nodes.stream()
                                .map(node -> " --ignore-node " + Words.argument(node))
                                .collect(Collectors.joining());
        return waiting(Wait.NODES, "node " + String.join(" and ", nodes) + " to confirm; " + advice, nodes, List.of());
    }

    static Progress waitingForDelay(Duration left) {
        return new Progress(State.WAITING, "waiting for the caches of callers", Wait.DELAY, left, List.of(), List.of());
    }

    static Progress waitingForStability(Duration stable, Duration left) {
        return new Progress(
                State.WAITING,
                "waiting for the instances to stay ready for " + Words.time(stable),
                Wait.INSTANCES,
                left,
                List.of(),
                List.of());
    }

    Progress after(String fact) {
        return new Progress(state, fact + "; " + message, waitsFor, delayLeft, nodes, findings);
    }

    Progress asPreview() {
        return new Progress(State.PREVIEW, "the command would be " + message, waitsFor, delayLeft, nodes, findings);
    }

    MaintenanceDocument document(
            Selection selection, Duration delay, List<String> lastOf, boolean changed, List<String> warnings) {
        Inventory inventory = new Inventory(selection.node().reader());
        Set<InstanceKey> found =
                findings.stream().map(each -> each.instance.key()).collect(Collectors.toSet());
        List<MaintenanceDocument.Row> rows = Stream.concat(
                        findings.stream()
                                .map(each ->
                                        new MaintenanceDocument.Row(inventory.describe(each.instance), each.problem)),
                        selection.matches().stream()
                                .filter(each -> !found.contains(each.key()))
                                .map(each -> new MaintenanceDocument.Row(inventory.describe(each.shown()), null)))
                .limit(mostRows(state))
                .toList();
        return new MaintenanceDocument(
                state.name(),
                changed,
                message,
                waitsFor == null ? null : waitsFor.name(),
                delayLeft == null
                        ? null
                        : delayLeft.plusSeconds(1).minusNanos(1).toSeconds(),
                delay.toSeconds(),
                nodes,
                lastOf,
                selection.matches().size(),
                rows,
                warnings);
    }
}
