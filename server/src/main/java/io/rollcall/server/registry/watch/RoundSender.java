package io.rollcall.server.registry.watch;

import io.rollcall.replication.replica.state.LiveInstance;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the changes between two rounds to the watchers that they concern. Confined to the hub's loop. */
final class RoundSender {
    private final Round before;
    private final Round now;
    private final Watchers watchers;
    private final WatcherWriter writer;
    private final SharedRendering rendering;

    RoundSender(Round before, Round now, Watchers watchers, WatcherWriter writer, Function<LiveInstance, byte[]> json) {
        this.before = before;
        this.now = now;
        this.watchers = watchers;
        this.writer = writer;
        this.rendering = new SharedRendering(json);
    }

    void send() {
        watchers.byNamespace().forEach((namespace, index) -> {
            // Without an earlier list, all watchers of the namespace are still joining.
            if (before.lists().containsKey(namespace)) {
                watchers.runOrDisconnectAll(() -> index.share(
                        before.list(namespace),
                        now,
                        share -> watchers.runOrDisconnect(share.group().watchers, () -> send(share))));
            }
        });
        rendering.end();
    }

    private void send(GroupIndex.Share share) {
        WatcherGroup group = share.group();
        group.changes(share, before, now, new WatchJson(rendering::render)).ifPresent(frames -> {
            WatchToken token = group.token(now);
            for (Watcher watcher : List.copyOf(group.watchers)) {
                watcher.owe(now.changedAt());
                if (watcher.isCurrent()) {
                    writer.send(watcher, frames, token);
                } else {
                    watcher.missRound();
                }
            }
        });
    }

    /** Renders an instance once for all groups. Slow watchers keep this object, so it holds nothing after its round. */
    private static final class SharedRendering {
        private static final int MAX_KEPT_INSTANCES = 1_000;
        private static final int MAX_KEPT_BYTES = 8_192;

        private final Function<LiveInstance, byte[]> json;
        private @Nullable IdentityHashMap<LiveInstance, byte[]> kept = new IdentityHashMap<>();

        SharedRendering(Function<LiveInstance, byte[]> json) {
            this.json = json;
        }

        byte[] render(LiveInstance shown) {
            return kept != null
                            && (kept.size() < MAX_KEPT_INSTANCES || kept.containsKey(shown))
                            && shown.encoded().members().length <= MAX_KEPT_BYTES
                    ? kept.computeIfAbsent(shown, json)
                    : json.apply(shown);
        }

        void end() {
            kept = null;
        }
    }
}
