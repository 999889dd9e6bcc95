package io.rollcall.server.cli.cluster;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.EvictionDocument;
import io.rollcall.server.api.EvictionDocument.Application;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.SelectionPages;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The outcome for each instance that was held before an eviction. */
record EvictionReport(List<Name> removed, List<Name> renewed, List<Name> stillHeld, List<String> notReached) {
    private static final int MOST_PRINTED = 3;

    /** For more applications, reading all instances of their namespace in pages costs less than a request for each. */
    private static final int MOST_ASKED_SINGLY = 100;

    record Name(String namespace, String app, String id) {}

    /** Reads the lists again, because a node confirms an eviction before it removes the instances. */
    static EvictionReport check(NodeClient node, EvictionDocument before) {
        List<Name> removed = new ArrayList<>();
        List<Name> renewed = new ArrayList<>();
        List<Name> stillHeld = new ArrayList<>();
        Map<String, List<Application>> byNamespace = before.applications().stream()
                .collect(Collectors.groupingBy(Application::namespace, TreeMap::new, Collectors.toList()));
        byNamespace.forEach((namespace, applications) -> {
            NodeClient inside = node.switchedTo(new Namespace(namespace));
            Stream<String> queries = applications.size() > MOST_ASKED_SINGLY
                    ? Stream.of("")
                    : applications.stream().map(app -> "app=" + NodeClient.path(app.name()));
            Map<Name, List<Name>> outcomes = new HashMap<>();
            queries.flatMap(query -> SelectionPages.read(inside, query).instances().stream())
                    .forEach(each -> outcomes.put(
                            new Name(namespace, each.app(), each.id()), each.held() ? stillHeld : renewed));
            applications.stream()
                    .flatMap(app -> app.held().stream().map(id -> new Name(namespace, app.name(), id)))
                    .forEach(name -> outcomes.getOrDefault(name, removed).add(name));
        });
        return new EvictionReport(removed, renewed, stillHeld, before.notReached());
    }

    void print(PrintWriter out) {
        out.println("Removed " + Words.counted(removed.size(), "instance") + ".");
        print("Recovered meanwhile", renewed, out);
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
