package io.rollcall.server.cli.export;

import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The copies of one service on one connection. Decides which batch to send next, and sends nothing itself.
 *
 * <p>Nacos refuses a whole batch if one copy is invalid, for example because of long metadata. That copy must not block
 * the others, so this class finds it by bisection: after each refusal, the next batch adds half as many new copies.
 */
final class ServiceCopies {
    private static final int INVALID = 400;
    private static final int ALL = Integer.MAX_VALUE;

    private List<NacosInstance> wanted = List.of();

    /** The wanted copies, without those whose address a Nacos client had registered at the last comparison. */
    private List<NacosInstance> needed = List.of();

    private int replaced;

    /** The last batch that Nacos has accepted, by id. */
    private Map<String, NacosInstance> registered = Map.of();

    private final Set<NacosInstance> invalid = new HashSet<>();

    /** The most new copies that the next batch may have. */
    private int limit = ALL;

    private Optional<String> problem = Optional.empty();

    /** The id of a registered copy that Nacos did not list at the last periodic comparison. */
    private Optional<String> unlisted = Optional.empty();

    private final UnwantedCopies unwanted = new UnwantedCopies();
    private boolean wasCompared;

    /** @param added the copies of this batch that Nacos has not accepted before */
    record Batch(List<NacosInstance> copies, List<NacosInstance> added) {}

    /** Returns whether the wanted copies have changed. */
    boolean want(List<NacosInstance> copies) {
        boolean differs = !wanted.equals(copies);
        wanted = copies;
        return differs;
    }

    /**
     * Compares the wanted copies with the list of Nacos. Returns nothing if Nacos needs no change.
     *
     * @param isPeriodic whether to send lost and invalid copies again. Only a periodic comparison can detect a loss,
     *     because Nacos still returns its old list right after a batch
     */
    Optional<Batch> compare(List<NacosInstance> listed, boolean isPeriodic, long nowNanos) {
        Set<String> ids = wanted.stream().map(NacosInstance::id).collect(Collectors.toSet());
        unwanted.listed(
                listed.stream()
                        .filter(other ->
                                other.ephemeral() && CopyMark.isIn(other.metadata()) && !ids.contains(other.id())),
                nowNanos);
        wasCompared = true;

        Map<String, List<NacosInstance>> byAddress =
                listed.stream().collect(Collectors.groupingBy(NacosInstance::address));
        needed = wanted.stream()
                .filter(copy -> byAddress.getOrDefault(copy.address(), List.of()).stream()
                        .noneMatch(other -> Export.isReplacedBy(copy, other)))
                .toList();
        replaced = wanted.size() - needed.size();
        invalid.retainAll(isPeriodic ? Set.of() : Set.copyOf(needed));

        if (isPeriodic) {
            unlisted = registered.values().stream()
                    .filter(copy -> !byAddress.containsKey(copy.address()))
                    .map(NacosInstance::id)
                    .findFirst();
        }

        // During the search for an invalid copy, removals go first, in a batch that Nacos will accept.
        Batch batch = batchWith(List.of());
        if (limit == ALL || isRegistered(batch)) {
            batch = batchWith(untried().limit(limit).toList());
        }
        boolean isLost = isPeriodic && !Set.copyOf(listed).containsAll(registered.values());
        if (isLost || !isRegistered(batch)) {
            return Optional.of(batch);
        }
        settle();
        return Optional.empty();
    }

    private Stream<NacosInstance> untried() {
        return needed.stream().filter(copy -> !isRegistered(copy) && !invalid.contains(copy));
    }

    private boolean isRegistered(NacosInstance copy) {
        return copy.equals(registered.get(copy.id()));
    }

    private boolean isRegistered(Batch batch) {
        return batch.copies.size() == registered.size() && batch.copies.stream().allMatch(this::isRegistered);
    }

    /**
     * Builds a batch of the registered copies that are still needed, plus {@code added}. A changed copy that is not in
     * {@code added} keeps the metadata that Nacos has accepted, so that it stays listed.
     */
    private Batch batchWith(List<NacosInstance> added) {
        Set<NacosInstance> isAdded = Set.copyOf(added);
        List<NacosInstance> copies = new ArrayList<>();
        for (NacosInstance copy : needed) {
            NacosInstance before = registered.get(copy.id());
            if (isAdded.contains(copy) || copy.equals(before)) {
                copies.add(copy);
            } else if (before != null) {
                copies.add(copy.withMetadata(before.metadata()));
            }
        }
        return new Batch(copies, added);
    }

    void accepted(Batch batch) {
        registered = batch.copies.stream().collect(Collectors.toMap(NacosInstance::id, copy -> copy));
        if (!batch.added.isEmpty()) {
            limit = (int) Math.min(ALL, 2L * limit);
        }
        settle();
    }

    private void settle() {
        if (!hasUntried()) {
            limit = ALL;
            problem = problem.filter(any -> !invalid.isEmpty());
        }
    }

    /** Notes the refusal of a batch, or rethrows it if no copy can be its cause. */
    void refused(Batch batch, ServerReader.RefusedException refusal) {
        if (refusal.status() != INVALID || batch.added.isEmpty()) {
            throw refusal;
        }
        limit = Math.max(1, batch.added.size() / 2);
        if (batch.added.size() == 1 && invalid.add(batch.added.get(0)) && invalid.size() == 1) {
            problem = Optional.of(batch.added.get(0).id() + ": " + NacosTarget.explain("Nacos", refusal));
        }
    }

    /** Notes that Nacos refuses to list or to change the service. */
    void failed(ServerReader.RefusedException refusal) {
        problem = Optional.of(NacosTarget.explain("Nacos", refusal));
    }

    /** Whether the last comparison has left copies for another batch. */
    boolean hasUntried() {
        return untried().findAny().isPresent();
    }

    boolean isEmpty() {
        return wanted.isEmpty() && registered.isEmpty() && unwanted.isEmpty() && wasCompared;
    }

    /** Whether Nacos lists an instance that may leave soon: an unwanted copy, or a client at the address of a copy. */
    boolean awaitsChange() {
        return replaced > 0 || !unwanted.isEmpty();
    }

    int registered() {
        return registered.size();
    }

    /** The number of instances that need no copy, because they have also registered at Nacos. */
    int replaced() {
        return replaced;
    }

    Optional<String> problem() {
        Optional<String> hidden = unlisted.filter(registered::containsKey)
                .map(id -> id + ": Nacos has accepted this copy, but does not list it. Is its address disabled there?");
        return unwanted.problem("Has a Nacos member stopped, or is another export cut off from Rollcall?")
                .or(() -> problem)
                .or(() -> hidden);
    }
}
