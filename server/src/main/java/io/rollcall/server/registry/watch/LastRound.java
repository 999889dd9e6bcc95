package io.rollcall.server.registry.watch;

import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.view.Block;
import org.jspecify.annotations.Nullable;

/**
 * The round that the next one is compared with. While the node may not be read, no round replaces it, so it pins its
 * lists as a slow reader does. Confined to the hub's loop.
 */
final class LastRound {

    private @Nullable Round round;
    private @Nullable PinnedList<Block> blocks;
    private PinnedList.Pin pin = () -> {};

    @Nullable
    Round get() {
        return round;
    }

    void set(@Nullable Round next) {
        pin.close();
        pin = () -> {};
        blocks = null;
        round = next;
    }

    /** Pins the lists of the round. Returns false once the budget has revoked them; the caller must then drop it. */
    boolean keep() {
        if (round != null && blocks == null) {
            blocks = round.pins()
                    .ofBlocks(round.lists().values().stream()
                            .flatMap(watched -> watched.list().blocks(application -> true).stream())
                            .toList());
            pin = blocks.pin();
        }
        return blocks == null || !blocks.isRevoked();
    }
}
