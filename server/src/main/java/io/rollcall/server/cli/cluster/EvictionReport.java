package io.rollcall.server.cli.cluster;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.ApplicationDocument;
import io.rollcall.server.protocol.v1.document.EvictionDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The outcome for each instance that was held before an eviction. */
record EvictionReport(List<Name> removed, List<Name> renewed, List<Name> stillHeld, List<String> notReached) {
    private static final int MOST_PRINTED = 3;

    record Name(String namespace, String app, String id) {}

    /** Reads the lists again, because a node confirms an eviction before it removes the instances. */
    static EvictionReport check(NodeClient node, EvictionDocument before) {
        List<Name> removed = new ArrayList<>();
        List<Name> renewed = new ArrayList<>();
        List<Name> stillHeld = new ArrayList<>();
        for (EvictionDocument.Application app : before.applications()) {
            Map<String, List<Name>> outcomes = node
                    .switchedTo(new Namespace(app.namespace()))
                    .find("GET", NodeClient.path("applications", app.name()) + "?own=true")
                    .stream()
                    .flatMap(found -> node.as(ApplicationDocument.class, found).instances().stream())
                    .collect(Collectors.toMap(ListedInstance::id, listed -> listed.held() ? stillHeld : renewed));
            app.held().forEach(id -> outcomes.getOrDefault(id, removed).add(new Name(app.namespace(), app.name(), id)));
        }
        return new EvictionReport(removed, renewed, stillHeld, before.notReached());
    }

    void print(PrintWriter out) {
        out.println("Removed " + Words.counted(removed.size(), "instance") + ".");
        print("Renewed meanwhile", renewed, out);
        print("Still held", stillHeld, out);
        if (!notReached.isEmpty()) {
            out.println("Nodes not reached: " + Words.printable(String.join(", ", notReached)) + "."
                    + (stillHeld.isEmpty()
                            ? ""
                            : " Name each with --at. If one is down, repeat the command after one lease."));
        }
    }

    private static void print(String outcome, List<Name> names, PrintWriter out) {
        if (!names.isEmpty()) {
            out.println(outcome + ": "
                    + some(names.stream().map(name -> name.app + " " + name.id).toList()) + ".");
        }
    }

    static String some(List<String> names) {
        return names.stream().limit(MOST_PRINTED).map(Words::printable).collect(Collectors.joining(", "))
                + (names.size() > MOST_PRINTED ? " and " + (names.size() - MOST_PRINTED) + " more" : "");
    }
}
