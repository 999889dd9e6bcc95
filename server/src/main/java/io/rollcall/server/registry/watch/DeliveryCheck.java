package io.rollcall.server.registry.watch;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.registry.watch.Audience.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Checks repeatedly whether watchers have received all changes up to the last {@link Round}. If a watcher supports
 * confirmations, the check waits for one. For other watchers, it knows only that the data has left this process. Long
 * polls that have been answered are not counted. Confined to the hub's loop.
 */
final class DeliveryCheck {

    /** Delay before the second check. It doubles up to {@link #MAX_DELAY}: there may be thousands of watchers. */
    private static final Duration FIRST_DELAY = Duration.ofMillis(5);

    private static final Duration MAX_DELAY = Duration.ofMillis(80);

    private final WatcherWriter writer;
    private final Loop loop;
    private final long until;
    private final Audience.Progress progress;
    private List<Open> open;
    private int sent;
    private int confirmed;

    /**
     * A watcher that this check still waits for.
     *
     * @param messages how many messages the watcher must confirm; 0 until the change is written
     */
    private record Open(Watcher watcher, long messages) {}

    /** @param until when to give up, by the loop's clock */
    DeliveryCheck(Set<Watcher> watchers, WatcherWriter writer, Loop loop, long until, Audience.Progress progress) {
        this.open = watchers.stream().map(watcher -> new Open(watcher, 0)).toList();
        this.writer = writer;
        this.loop = loop;
        this.until = until;
        this.progress = progress;
    }

    void start() {
        check(FIRST_DELAY);
    }

    private void check(Duration delay) {
        List<Open> before = open;
        open = new ArrayList<>();
        before.stream().filter(each -> !each.watcher.isGone()).forEach(this::check);
        progress.update(new Delivery(sent + confirmed, confirmed, open.size()));
        if (!open.isEmpty() && loop.nanos() < until) {
            Duration next = delay.compareTo(MAX_DELAY) < 0 ? delay.multipliedBy(2) : delay;
            loop.after(delay, () -> check(next));
        }
    }

    private void check(Open one) {
        Watcher watcher = one.watcher;
        if (one.messages > 0) {
            awaitConfirmation(one);
        } else if (watcher.isCurrent() && watcher.request.confirms()) {
            awaitConfirmation(new Open(watcher, watcher.messages()));
        } else if (watcher.isCurrent() && watcher.connection.isDrained()) {
            sent++;
        } else {
            open.add(one);
        }
    }

    private void awaitConfirmation(Open one) {
        if (one.watcher.confirmation.covers(one.messages)) {
            confirmed++;
        } else {
            writer.askToConfirm(one.watcher);
            open.add(one);
        }
    }
}
