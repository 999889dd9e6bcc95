package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Dialect;
import io.rollcall.server.conformance.readers.clients.InstanceRoute;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.clients.Shown;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the readers, the routes for one instance and the routes for operators with the model. */
final class Comparison {
    final Tally tally = new Tally();

    /** The present partition. */
    @Nullable
    Split split;

    private final VirtualCluster cluster;
    private final Collection<Address> addresses;
    private final List<String> namespaces;
    private final SkipModel skips;
    private final Map<ListReader, String> readers = new LinkedHashMap<>();
    private final Map<ListReader, ListReader.Listing> lastLists = new HashMap<>();

    /** What the routes have last confirmed. */
    private final Map<Address, Set<Answer>> confirmed = new HashMap<>();

    /** The last round in which callers might use an address. A round ends when all readers agree with the model. */
    private final Map<Address, Integer> usableIn = new HashMap<>();

    private int round;
    private int turn;

    /** @param addresses a live view */
    Comparison(VirtualCluster cluster, Collection<Address> addresses, List<String> namespaces) {
        this.cluster = cluster;
        this.addresses = addresses;
        this.namespaces = namespaces;
        skips = new SkipModel(addresses);
        for (String namespace : namespaces) {
            ListReader.ofEachKind(cluster, namespace, 1).forEach(reader -> readers.put(reader, namespace));
        }
    }

    /** Must follow each change of the model. */
    void noteUsable() {
        skips.update(cluster.second(), split);
        if (split != null) {
            addresses.forEach(split::note);
        }
        addresses.stream().filter(this::mayBeUsed).forEach(address -> usableIn.put(address, round));
    }

    boolean mayBeUsed(Address address) {
        return cluster.members().stream()
                .map(node -> answers(address, node))
                .anyMatch(answers -> answers.isEmpty() || answers.stream().anyMatch(Answer::isUp));
    }

    private Set<Answer> answers(Address address, VirtualNode node) {
        Set<Answer> own = ownAnswers(address, node);
        return split != null && split.isCutOff(node) && !skips.maySkipWhileCutOff(address, split)
                ? own
                : skips.apply(address, own);
    }

    /** The answers if no instance is skipped. */
    private Set<Answer> ownAnswers(Address address, VirtualNode node) {
        return split == null ? address.model.answers() : split.answers(address, node);
    }

    private Set<Answer> answers(Address address) {
        return skips.apply(address, address.model.answers());
    }

    /** Passes one second, and up to {@code mostSeconds} while a reader differs from the model. */
    void awaitAgreement(int mostSeconds, Runnable passSecond) {
        List<ListReader> behind = new ArrayList<>(readers.keySet());
        for (int second = 1; ; second++) {
            List<Set<Answer>> before = expected();
            passSecond.run();
            if (!before.equals(expected())) {
                // A client has acted by itself, and readers get the same time for that change.
                second = 1;
                behind = new ArrayList<>(readers.keySet());
            }
            behind.forEach(this::read);
            behind.removeIf(reader -> mismatch(reader).isEmpty());
            Optional<Mismatch> mismatch =
                    behind.isEmpty() ? mismatchOfRoutes().or(this::mismatchOfOperator) : mismatch(behind.get(0));
            if (mismatch.isEmpty()) {
                addresses.stream()
                        .filter(address -> address.number > 0)
                        .forEach(address -> runningNodes().forEach(node -> tally.count(answers(address, node))));
                round++;
                noteUsable();
                return;
            }
            if (second == mostSeconds) {
                throw mismatch.get();
            }
        }
    }

    private List<Set<Answer>> expected() {
        return addresses.stream().map(this::answers).toList();
    }

    /** A list may be a round late, but must not offer an instance that was never usable in that time. */
    private void read(ListReader reader) {
        for (ListReader.Listing list : reader.read()) {
            lastLists.put(reader, list);
            Set<String> usable = list.addresses();
            for (Address address : addresses) {
                if (usable.contains(address.ip) && usableIn.getOrDefault(address, -2) < round - 1) {
                    throw mismatch(address, list.node(), name(reader, list), "UP");
                }
            }
        }
    }

    private Optional<Mismatch> mismatch(ListReader reader) {
        ListReader.Listing list = lastLists.get(reader);
        if (list == null) {
            return Optional.of(new Mismatch(0, reader.getClass().getSimpleName() + " has no list"));
        }
        return addresses.stream()
                .flatMap(address -> compare(
                        address,
                        reader,
                        answers(address, list.node()),
                        name(reader, list),
                        Optional.ofNullable(list.instances().get(address.ip)))
                        .stream())
                .findFirst();
    }

    private String name(ListReader reader, ListReader.Listing list) {
        return reader.getClass().getSimpleName() + " of " + readers.get(reader) + " at " + list.node();
    }

    /** Asks for each changed instance. The routes take turns at the nodes, so that each node answers. */
    private Optional<Mismatch> mismatchOfRoutes() {
        List<VirtualNode> nodes = runningNodes();
        for (Address address : addresses) {
            if (answers(address).equals(confirmed.get(address))) {
                continue;
            }
            for (String namespace : namespaces) {
                for (InstanceRoute route : InstanceRoute.values()) {
                    VirtualNode node = nodes.get(turn++ % nodes.size());
                    // Clients edit and register what this route returns, so it must not show a skip.
                    boolean showsOwn = route == InstanceRoute.NATIVE && namespace.equals("public");
                    Optional<Mismatch> mismatch = compare(
                            address,
                            route,
                            showsOwn ? ownAnswers(address, node) : answers(address, node),
                            "the route " + route + " of " + namespace + " at " + node,
                            route.read(node, namespace, address.ip));
                    if (mismatch.isPresent()) {
                        return mismatch;
                    }
                }
            }
            confirmed.put(address, answers(address));
        }
        return Optional.empty();
    }

    private Optional<Mismatch> mismatchOfOperator() {
        for (VirtualNode node : split == null ? runningNodes() : List.<VirtualNode>of()) {
            OperatorView view = OperatorView.at(node);
            for (Address address : addresses) {
                OperatorView.State state = view.states().get(address.ip);
                if (!skips.allows(address, state)) {
                    return Optional.of(mismatch(address, node, "node " + node, "an operator " + state));
                }
            }
        }
        return Optional.empty();
    }

    /** Lets the routes confirm all instances again. */
    void forgetRoutes() {
        confirmed.clear();
    }

    /** Asks each node before the clock moves, while messages between them are still to come. */
    void requireUnused(Address address) {
        for (VirtualNode node : runningNodes()) {
            if (InstanceRoute.EUREKA_BY_APPLICATION
                    .read(node, "public", address.ip)
                    .filter(Shown::isUp)
                    .isPresent()) {
                throw mismatch(address, node, "node " + node, "UP right after the step");
            }
        }
    }

    private List<VirtualNode> runningNodes() {
        return cluster.members().stream().filter(VirtualNode::isRunning).toList();
    }

    private Optional<Mismatch> compare(
            Address address, Dialect dialect, Set<Answer> answers, String who, Optional<Shown> seen) {
        return answers.isEmpty() || answers.stream().anyMatch(answer -> answer.matches(dialect, seen))
                ? Optional.empty()
                : Optional.of(mismatch(
                        address, answers, who, seen.map(Shown::toString).orElse("nothing")));
    }

    private Mismatch mismatch(Address address, VirtualNode node, String who, String seen) {
        return mismatch(address, answers(address, node), who, seen);
    }

    private Mismatch mismatch(Address address, Set<Answer> answers, String who, String seen) {
        return new Mismatch(
                address.number,
                "in second %d, %s shows %s; the model has %s".formatted(cluster.second(), who, seen, answers));
    }

    /** The readers keep their lists, and resume with their next read. */
    void disconnect() {
        readers.keySet().forEach(ListReader::disconnect);
    }
}
