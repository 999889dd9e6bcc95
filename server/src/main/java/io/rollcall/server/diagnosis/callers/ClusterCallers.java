package io.rollcall.server.diagnosis.callers;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.api.CallersDocument.Client;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.registry.watch.CallerTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Joins the answers of all nodes about one application. */
final class ClusterCallers {
    private static final Comparator<Client> ORDER = Comparator.comparing(Client::namespace)
            .thenComparing(client -> Objects.requireNonNullElse(client.identity(), ""))
            .thenComparing(Client::address)
            .thenComparing(Client::protocol)
            .thenComparing(client -> Objects.requireNonNullElse(client.application(), ""));

    private final Map<List<@Nullable String>, Client> callers = new HashMap<>();
    private final Map<String, Set<String>> readers = new HashMap<>();
    private final List<InstanceCounts.AtNode> calledBy = new ArrayList<>();
    private final List<InstanceCounts.AtNode> calls = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    ClusterCallers(String node, NodeCallers own, PeerAnswers<NodeCallers> others) {
        Map<String, NodeCallers> answers = new TreeMap<>(Map.of(node, own));
        answers.putAll(others.byNode());
        others.missing().forEach(name -> gaps.add("Node " + name + " did not respond, so its clients are missing."));
        answers.forEach(this::add);
    }

    private void add(String name, NodeCallers answer) {
        answer.callers().forEach(client -> callers.merge(NodeCallers.key(client), client, NodeCallers::merged));
        answer.wholeList()
                .forEach((protocol, some) ->
                        readers.computeIfAbsent(protocol, _ -> new HashSet<>()).addAll(some));
        if (answer.started()) {
            gaps.add("Node " + name + " has started recently, so clients that have not asked since are missing.");
        }
        if (answer.forgets()) {
            gaps.add("Node " + name + " had no room to remember all reads; a larger heap gives it more.");
        }
        if (answer.cut()) {
            gaps.add("Node " + name + " lists only " + NodeCallers.MOST + " of its callers.");
        }
        NodeCallers.Dependencies named = answer.dependencies();

        calledBy.addAll(named.calledBy());
        calls.addAll(named.calls());
        if (named.cut()) {
            gaps.add("Node " + name + " has too many clients to count all by application.");
        }
    }

    CallersDocument document(StoredName application, @Nullable Identity asker) {
        Predicate<String> mayRead = namespace -> asker == null || asker.has(Role.OPERATE, new Namespace(namespace));
        List<Client> shown = callers.values().stream()
                .filter(client -> mayRead.test(client.namespace()))
                .sorted(ORDER)
                .toList();
        List<String> allGaps = new ArrayList<>(gaps);
        if (shown.size() < callers.size()) {
            allGaps.add("Callers in namespaces that you do not operate: " + (callers.size() - shown.size()) + ".");
        }
        Map<String, Integer> wholeList = new TreeMap<>();
        readers.forEach((protocol, all) -> wholeList.put(protocol, all.size()));
        Predicate<InstanceCounts.AtNode> isWholeList = call -> call.name().equals(CallerTable.ALL);
        return new CallersDocument(
                application.shown(),
                shown,
                wholeList,
                allGaps,
                InstanceCounts.total(calledBy.stream().filter(call -> mayRead.test(call.namespace())))
                        .toList(),
                InstanceCounts.total(calls.stream().filter(isWholeList.negate()))
                        .toList(),
                InstanceCounts.total(calls.stream().filter(isWholeList))
                        .mapToInt(CallersDocument.Dependency::instances)
                        .sum());
    }
}
