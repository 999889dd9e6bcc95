package io.rollcall.server.diagnosis.callers;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.CallersDocument.Client;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One search of this node's {@link CallerTable} for the callers and the dependencies of an application. */
final class CallerSearch {
    private final String node;
    private final String name;
    private final Namespace origin;
    private final RegistryReader reader;
    private final Set<String> aliases = new HashSet<>();
    private final Map<Namespace, Boolean> isServed = new HashMap<>();
    private final Map<List<@Nullable String>, Client> callers = new HashMap<>();
    private final Map<String, Set<String>> wholeList = new TreeMap<>();
    private final InstanceCounts calledBy = new InstanceCounts();
    private final InstanceCounts calls = new InstanceCounts();

    CallerSearch(String node, StoredName application, RegistryReader reader) {
        this.node = node;
        this.reader = reader;
        name = application.shown();
        origin = application.namespace();
        for (LiveInstance instance : reader.list(origin).instances(name)) {
            aliases.addAll(Services.aliasesOf(name, instance.encoded().vips()));
            aliases.addAll(Services.aliasesOf(name, instance.encoded().secureVips()));
        }
    }

    NodeCallers run(CallerTable known, NodeState state) {
        known.forEachSubscription(origin.stored(name), (interest, subscriber) -> add(interest, subscriber, null));
        known.forEachRead((interest, age) -> add(interest, null, age.toSeconds()));
        Map<String, List<String>> lists = new TreeMap<>();
        wholeList.forEach((protocol, readers) -> lists.put(protocol, List.copyOf(readers)));
        return new NodeCallers(
                callers.values().stream().limit(NodeCallers.MOST).toList(),
                lists,
                !known.isComplete(),
                callers.size() > NodeCallers.MOST,
                !state.isSynchronized() || known.lacksLastRun(),
                new NodeCallers.Dependencies(calledBy.atNode(), calls.atNode(), calledBy.isCut() || calls.isCut()));
    }

    private void add(Interest interest, @Nullable Object subscriber, @Nullable Long secondsAgo) {
        CallerTable.Claim claim = interest.claim();
        boolean isOwn =
                claim != null && claim.names(name) && interest.namespace().equals(origin);
        // The starter follows its own application to read its status, which is no call.
        if (isOwn && !interest.name().equals(name)) {
            calls.add(interest.name(), interest, subscriber);
        }
        if (!interest.concerns(name, aliases)
                || !isServed.computeIfAbsent(
                        interest.namespace(), read -> reader.list(read).dependsOn(name, origin))) {
            return;
        }
        String address = interest.address().getHostAddress();
        if (interest.name().equals(CallerTable.ALL)) {
            wholeList
                    .computeIfAbsent(interest.protocol(), _ -> new HashSet<>())
                    .add(address + " " + Objects.requireNonNullElse(interest.identity(), ""));
            return;
        }
        if (isOwn) {
            return;
        }
        if (claim != null) {
            calledBy.add(claim.name(), interest, subscriber);
        }
        Client client = new Client(
                address,
                interest.identity(),
                interest.protocol(),
                interest.namespace().name(),
                secondsAgo,
                List.of(node),
                interest.application());
        if (callers.size() <= NodeCallers.MOST || callers.containsKey(NodeCallers.key(client))) {
            callers.merge(NodeCallers.key(client), client, NodeCallers::merged);
        }
    }
}
