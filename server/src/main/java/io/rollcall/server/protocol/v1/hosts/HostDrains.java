package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.drains.ClusterDrains;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.drains.DrainDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import io.rollcall.server.protocol.v1.hosts.HostPlan.Item;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.LastingDrains;
import io.rollcall.server.registry.drains.TableFullException;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Liveness;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans and applies the drains and undrains of hosts. It does so under one lock, so that two drains at this node cannot
 * each assume that the other host's instances stay up. Thread-safe.
 */
final class HostDrains {
    private final NodeContext node;
    private final Registry registry;
    private final Inventory inventory;
    private final DeliveryTracker deliveries;

    /** The instances whose drain is still being written to the Raft log. They no longer count as living. */
    private final Set<InstanceKey> leaving = ConcurrentHashMap.newKeySet();

    /**
     * The outcome for one instance.
     *
     * @param seq the position of the change in the Raft log; 0 if it has none
     */
    private record Result(Item item, long seq) {}

    HostDrains(NodeContext node, Inventory inventory) {
        this.node = node;
        this.registry = node.registry();
        this.inventory = inventory;
        this.deliveries = node.deliveries();
    }

    HostChangeDocument preview(HostRequest request) {
        HostPlan plan = plan(request, HostSearch.of(inventory, request));
        return plan.document(plan.items(), inventory, List.of());
    }

    /**
     * Starts the changes of all instances at once, so that one failure neither delays nor prevents the other changes.
     *
     * @param approval checks the plan before any change, and throws to reject it
     * @param wait how long a drain waits for watchers
     */
    CompletableFuture<HostChangeDocument> perform(HostRequest request, Consumer<HostPlan> approval, Duration wait) {
        if (request.terms() == null) {
            return start(request, approval, wait);
        }
        return node.drains()
                .catchUp()
                .thenComposeAsync(
                        missing -> start(request, approval, wait),
                        node.http().workers().executor(WorkerPool.RESPONSES));
    }

    private CompletableFuture<HostChangeDocument> start(
            HostRequest request, Consumer<HostPlan> approval, Duration wait) {
        HostSearch found = HostSearch.of(inventory, request);
        HostPlan plan;
        List<CompletableFuture<Result>> results;
        synchronized (this) {
            plan = plan(request, found);
            approval.accept(plan);
            if (!plan.lasting().targets().isEmpty()) {
                return node.drains()
                        .spread(writeLasting(plan), wait)
                        .thenComposeAsync(
                                spread -> report(plan, spread),
                                node.http().workers().executor(WorkerPool.RESPONSES));
            }
            if (request.action() == HostAction.UNDRAIN
                    && !node.config().get(Keys.PEERS).isEmpty()) {
                // A node beyond a partition may have a lasting drain.
                registry.lastingDrains()
                        .end(
                                LastingPlan.scope(request, node),
                                node.environment().wall().millis());
            }
            // Start with the instances that still need the change. If the Raft log's queue overflows, each retry then
            // makes progress.
            results = plan.items().stream()
                    .sorted(Comparator.comparing(Item::step))
                    .map(item -> apply(request, item))
                    .toList();
        }
        return all(results).thenCompose(done -> {
            HostChangeDocument document =
                    plan.document(done.stream().map(Result::item).toList(), inventory, List.of());
            return request.action() == HostAction.DRAIN
                    ? deliver(done, Stream.empty(), wait, List.of()).thenApply(document::with)
                    : CompletableFuture.completedFuture(document);
        });
    }

    private List<LastingDrain> writeLasting(HostPlan plan) {
        LastingDrains.Terms terms = plan.request().terms();
        long now = node.environment().wall().millis();
        if (terms == null) {
            return registry.lastingDrains().end(plan.lasting().targets(), now);
        }
        try {
            return registry.lastingDrains()
                    .begin(
                            plan.lasting().targets(),
                            terms,
                            plan.request().caller().author(),
                            null,
                            now);
        } catch (TableFullException full) {
            throw new ProblemException(ProblemCode.NO_LASTING_DRAIN, full.getMessage() + "; use a plain drain");
        }
    }

    private CompletableFuture<HostChangeDocument> report(HostPlan plan, ClusterDrains.Spread spread) {
        RulePolicy.requireSaved(spread);
        List<Result> done = plan.items().stream()
                .map(item -> new Result(item.after(new Outcome.Done(), registry.own(item.key())), 0))
                .toList();
        HostChangeDocument document =
                plan.document(done.stream().map(Result::item).toList(), inventory, spread.unconfirmed());
        return plan.request().action() == HostAction.DRAIN
                ? deliver(done, Stream.of(plan.request().namespace()), spread.timeLeft(), spread.unconfirmed())
                        .thenApply(document::with)
                : CompletableFuture.completedFuture(document);
    }

    /** Throws for a host without instances, so that a misspelled host never looks drained. A lasting drain only warns. */
    private HostPlan plan(HostRequest request, HostSearch found) {
        LastingPlan lasting = LastingPlan.of(request, found, node);
        if (found.absence() != null && lasting.isEmpty()) {
            throw new ProblemException(ProblemCode.NO_SUCH_HOST, found.absence());
        }
        List<Item> items = Stream.concat(
                        found.onHost().stream().flatMap(each -> item(request, lasting, each).stream()),
                        found.neighbours().stream().map(each -> untouched(each, Step.OTHER_NAME)))
                .toList();
        return new HostPlan(request, items, request.action() == HostAction.DRAIN ? lastOf(items) : List.of(), lasting);
    }

    /** Reads the instance again, because the search ran outside the lock. Empty if it has left the host. */
    private Optional<Item> item(HostRequest request, LastingPlan lasting, LiveInstance found) {
        InstanceKey key = found.key();
        if (isRemote(key) || !request.covers(Namespace.of(key))) {
            return Optional.of(untouched(found, Step.OTHER_NAMESPACE));
        }
        if (!request.mayChange(key)) {
            return Optional.of(untouched(found, Step.FORBIDDEN));
        }
        PersistentEntry entry = registry.entry(key);
        Precondition unchanged = entry == null ? Precondition.NONE : Precondition.version(entry.version());
        return Optional.ofNullable(registry.own(key))
                .filter(now -> Inventory.placement(now).isOn(request.host()))
                .map(now -> new Item(now, unchanged, lasting.step(now), null));
    }

    private Item untouched(LiveInstance instance, Step reason) {
        return new Item(instance, Precondition.NONE, isRemote(instance.key()) ? Step.REMOTE : reason, null);
    }

    private boolean isRemote(InstanceKey key) {
        return inventory.reader().isRemote(Namespace.of(key));
    }

    /**
     * Returns the applications that would lose their last living instance. An instance that is only remembered from
     * before a restart does not count as a replacement, because it may have stopped.
     */
    private List<StoredName> lastOf(List<Item> items) {
        Holds holds = inventory.reader().holds();
        List<InstanceKey> taken = items.stream()
                .filter(item -> item.step() == Step.CHANGE
                        && holds.liveness(item.instance()).isLiving())
                .map(Item::key)
                .toList();
        Set<InstanceKey> lost = new HashSet<>(leaving);
        lost.addAll(taken);
        Predicate<LiveInstance> survives =
                other -> !lost.contains(other.key()) && holds.liveness(other) == Liveness.CONFIRMED;
        return taken.stream()
                .map(StoredName::of)
                .distinct()
                .filter(application -> !node.core().pods().roster(application).hasSurvivor(survives))
                .toList();
    }

    private CompletableFuture<Result> apply(HostRequest request, Item item) {
        if (!item.isWritten()) {
            return CompletableFuture.completedFuture(new Result(item, 0));
        }
        InstanceKey key = item.key();
        CompletableFuture<Outcome> change = write(request, item).settled();
        if (request.action() == HostAction.DRAIN && leaving.add(key)) {
            change = change.whenComplete((outcome, failure) -> leaving.remove(key));
        }
        return change.thenApply(outcome -> new Result(
                item.after(outcome, registry.own(key)),
                outcome instanceof Outcome.Committed committed ? committed.seq() : 0));
    }

    /**
     * Applies the change to one instance. The registry throws if a persistent entry has just become ephemeral. That
     * exception becomes a refusal, so that the other instances still get their change.
     */
    private Outcome write(HostRequest request, Item item) {
        try {
            LiveInstance registered = registry.registered(item.key());
            boolean isPromoted = registered != null && registry.history().isPromotedStandby(registered);
            return registry.apply(
                    request.action().change(item.key(), item.precondition(), isPromoted), request.caller());
        } catch (InvalidInstanceException changed) {
            return new Outcome.Refused(Outcome.Reason.PRECONDITION_FAILED, String.valueOf(changed.getMessage()));
        }
    }

    /**
     * Waits until the watchers have the changes, and returns a report for each namespace. The namespaces are awaited in
     * parallel.
     *
     * @param always namespaces that get a report even without an instance
     * @param unconfirmed the peers whose reports do not count, because they may lack the lasting drain
     */
    private CompletableFuture<Map<String, DrainDocument>> deliver(
            List<Result> results, Stream<Namespace> always, Duration wait, List<String> unconfirmed) {
        long seq = results.stream().mapToLong(Result::seq).max().orElse(0);
        Map<String, DrainDocument> reports = new ConcurrentSkipListMap<>();
        List<CompletableFuture<Void>> waits = Stream.concat(
                        always,
                        results.stream()
                                .filter(result -> result.item.isHandled())
                                .map(result -> Namespace.of(result.item.key())))
                .distinct()
                .map(namespace -> deliveries
                        .begin(
                                namespace,
                                deliveries.applicationsOfHost(
                                        namespace, results.stream().map(result -> result.item.key())),
                                seq,
                                wait)
                        .thenAccept(
                                report -> reports.put(namespace.name(), DrainDocument.of(report.without(unconfirmed)))))
                .toList();
        return all(waits).thenApply(done -> reports);
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }
}
