package io.rollcall.server.protocol.v1.callers;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.protocol.v1.document.CallersDocument.Client;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers of one application at one node. It travels between nodes as JSON, so later releases may only add fields.
 *
 * @param wholeList by protocol, one text for each reader of the whole list, so that a reader at two nodes counts once
 * @param forgets whether the node had no room for a read
 * @param cut whether it has more than {@link #MOST} callers
 * @param started whether it has started so recently that it lacks earlier reads
 */
record NodeCallers(
        List<Client> callers, Map<String, List<String>> wholeList, boolean forgets, boolean cut, boolean started) {
    static final int MOST = 2_000;

    /** @param application its stored name */
    static NodeCallers find(
            String node, String application, CallerTable known, RegistryReader reader, NodeState state) {
        String name = Namespace.shown(application);
        Namespace origin = Namespace.ofStored(application);
        Set<String> aliases = new HashSet<>();
        for (LiveInstance instance : reader.list(origin).instances(name)) {
            aliases.addAll(Services.aliasesOf(name, instance.encoded().vips()));
            aliases.addAll(Services.aliasesOf(name, instance.encoded().secureVips()));
        }
        Map<Namespace, Boolean> isServed = new HashMap<>();
        Map<List<@Nullable String>, Client> callers = new HashMap<>();
        Map<String, Set<String>> wholeList = new TreeMap<>();
        BiConsumer<Interest, @Nullable Long> add = (interest, secondsAgo) -> {
            if (!interest.concerns(name, aliases)
                    || !isServed.computeIfAbsent(
                            interest.namespace(), read -> reader.list(read).dependsOn(name, origin))) {
                return;
            }
            String address = interest.address().getHostAddress();
            if (interest.name().equals(CallerTable.ALL)) {
                wholeList
                        .computeIfAbsent(interest.protocol(), unused -> new HashSet<>())
                        .add(address + " " + Objects.requireNonNullElse(interest.identity(), ""));
                return;
            }
            Client client = new Client(
                    address,
                    interest.identity(),
                    interest.protocol(),
                    interest.namespace().name(),
                    secondsAgo,
                    List.of(node));
            if (callers.size() <= MOST || callers.containsKey(key(client))) {
                callers.merge(key(client), client, NodeCallers::merged);
            }
        };
        known.forEachSubscription(application, interest -> add.accept(interest, null));
        known.forEachRead((interest, age) -> add.accept(interest, age.toSeconds()));
        Map<String, List<String>> lists = new TreeMap<>();
        wholeList.forEach((protocol, readers) -> lists.put(protocol, List.copyOf(readers)));
        return new NodeCallers(
                callers.values().stream().limit(MOST).toList(),
                lists,
                !known.isComplete(),
                callers.size() > MOST,
                !state.isSynchronized() || known.lacksLastRun());
    }

    /** Equal for clients that share a row. */
    static List<@Nullable String> key(Client client) {
        return Arrays.asList(client.namespace(), client.address(), client.identity(), client.protocol());
    }

    static Client merged(Client one, Client other) {
        Long first = one.readSecondsAgo();
        Long second = other.readSecondsAgo();
        return new Client(
                one.address(),
                one.identity(),
                one.protocol(),
                one.namespace(),
                first == null || second == null ? null : Long.valueOf(Math.min(first, second)),
                Stream.concat(one.nodes().stream(), other.nodes().stream())
                        .distinct()
                        .sorted()
                        .toList());
    }
}
