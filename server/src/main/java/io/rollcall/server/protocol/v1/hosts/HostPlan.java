package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Sha256;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.feature.http.Refusals;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request does with each instance of a host.
 *
 * @param lastOf the applications that lose their last living instance
 */
record HostPlan(HostRequest request, List<Item> items, List<StoredName> lastOf, LastingPlan lasting) {
    private static final int ID_BYTES = 12;

    /**
     * The planned step for one instance.
     *
     * @param precondition the version of a persistent entry, so that the change cannot replace a newer override
     */
    record Item(LiveInstance instance, Precondition precondition, Step step, @Nullable String problem) {
        InstanceKey key() {
            return instance.key();
        }

        /** Whether to write the change. It is written even if this node has it, because another node may lack it. */
        boolean isWritten() {
            return step == Step.CHANGE || step == Step.ALREADY;
        }

        /** Whether the instance is within the request's rights and scope, and no change of it has failed. */
        boolean isHandled() {
            return isWritten() || step == Step.OTHER_OVERRIDE || step == Step.GONE;
        }

        Item after(Outcome outcome, @Nullable LiveInstance now) {
            if (outcome instanceof Outcome.Refused refused) {
                return new Item(
                        instance,
                        precondition,
                        Step.FAILED,
                        Refusals.problem(refused).detail());
            }
            return new Item(now == null ? instance : now, precondition, outcome.isSuccess() ? step : Step.GONE, null);
        }
    }

    Stream<InstanceKey> keys(Step step) {
        return items.stream().filter(item -> item.step == step).map(Item::key);
    }

    /** A hash of the planned changes and of {@code lastOf}. All nodes compute the same id for the same plan. */
    String id() {
        MessageDigest digest = Sha256.newDigest();
        Stream.of(
                        keys(Step.CHANGE).map(key -> key.app() + "\n" + key.id()),
                        lastOf.stream().map(StoredName::text),
                        lasting.targets().stream().map(target -> "lasting " + target.namespace()))
                .flatMap(texts -> texts)
                .forEach(text -> digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
    }

    List<String> lastNames() {
        return lastOf.stream().limit(Inventory.MAX_LISTED).map(request::name).toList();
    }

    /**
     * Builds the answer to the request.
     *
     * @param results the planned items for a preview, or the items after the action
     * @param unconfirmed the peers that may lack the change of a lasting drain
     */
    HostChangeDocument document(List<Item> results, Inventory inventory, List<String> unconfirmed) {
        Map<String, Integer> steps = new TreeMap<>();
        results.forEach(item -> steps.merge(item.step.name(), 1, Integer::sum));
        List<HostChangeDocument.Row> rows = results.stream()
                .sorted(Comparator.comparing((Item item) -> item.step != Step.FAILED)
                        .thenComparing(Item::step))
                .limit(Inventory.MAX_LISTED)
                .map(item -> new HostChangeDocument.Row(
                        inventory.describe(item.instance), item.step.name(), remains(item), item.problem))
                .toList();
        int remaining = (int) results.stream().filter(this::remains).count();
        return new HostChangeDocument(
                request.host(),
                id(),
                lastNames(),
                steps,
                remaining,
                request.mayReadAll(),
                rows,
                Map.of(),
                lasting.document(unconfirmed));
    }

    private boolean remains(Item item) {
        return item.step == Step.FAILED
                || lasting.keepsDrained(item.instance)
                || (!item.isHandled() && request.action().isNeededBy(item.instance));
    }
}
