package io.rollcall.server.registry.watch;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.watch.Audience.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that a drain waits for the receipts of the watchers that support confirmations. */
class ConfirmationTest {
    private final WatchRig rig = new WatchRig();
    private final ScriptedConnection watcher = rig.confirmingStream(WatchFilter.ALL);

    private Audience.Progress drain() {
        Audience.Progress progress = rig.hub.deliver(Namespace.PUBLIC, Set.of(), ofSeconds(60));
        rig.settle();
        return progress;
    }

    private static List<UUID> receipts(ScriptedConnection stream) {
        return Pattern.compile("\"receipt\":\"(.*)\"")
                .matcher(stream.text())
                .results()
                .map(found -> UUID.fromString(found.group(1)))
                .toList();
    }

    private void confirm(UUID receipt) {
        rig.hub.receipts().take(receipt);
        rig.pass(Duration.ofMillis(100));
    }

    @Test
    void each_watcher_confirms_only_for_itself_and_others_count_as_sent() {
        ScriptedConnection second = rig.confirmingStream(WatchFilter.ALL);
        ScriptedConnection plain = rig.settledStream();
        Audience.Progress drain = drain();

        confirm(receipts(watcher).get(0));
        confirm(receipts(watcher).get(0));
        assertThat(drain.latest()).isEqualTo(new Delivery(2, 1, 1));

        confirm(receipts(second).get(0));
        assertThat(drain.latest()).isEqualTo(new Delivery(3, 2, 0));
        assertThat(receipts(plain)).isEmpty();
    }

    @Test
    void a_receipt_does_not_confirm_a_later_change() {
        Audience.Progress earlier = drain();
        rig.register("SHOP", "shop-1");
        Audience.Progress later = drain();

        confirm(receipts(watcher).get(0));
        assertThat(earlier.complete).isDone();
        assertThat(later.complete).isNotDone();

        confirm(receipts(watcher).get(1));
        assertThat(later.complete).isDone();
    }

    @Test
    void a_receipt_is_requested_only_by_a_drain_and_only_for_unconfirmed_changes() {
        rig.register("SHOP", "shop-1");
        rig.pass(ofSeconds(60));
        assertThat(receipts(watcher)).isEmpty();
        drain();
        confirm(receipts(watcher).get(0));
        rig.pass(ofSeconds(60));

        assertThat(drain().latest()).isEqualTo(new Delivery(1, 1, 0));
        assertThat(receipts(watcher)).hasSize(1);
    }

    @Test
    void a_silent_watcher_is_asked_again_and_then_disconnected() {
        Audience.Progress drain = drain();
        rig.pass(ofSeconds(29));
        assertThat(drain.complete).isNotDone();
        assertThat(receipts(watcher)).hasSize(15);

        rig.pass(ofSeconds(8));

        assertThat(watcher.aborted).isTrue();
        assertThat(drain.latest()).isEqualTo(Delivery.NONE);
        assertThat(rig.hub.receipts().take(receipts(watcher).get(0))).isFalse();
    }
}
