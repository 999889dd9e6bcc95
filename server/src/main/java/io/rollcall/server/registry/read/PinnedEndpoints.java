package io.rollcall.server.registry.read;

import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.Endpoint;
import java.io.IOException;

/** The endpoints of one application, for a writer that may wait for its client. It keeps no other part of the view. */
public final class PinnedEndpoints {
    private final PinnedList<Block> blocks;
    private final BlockCache blockForms;

    /** Code that writes an endpoint. */
    @FunctionalInterface
    public interface Writer {
        void write(Endpoint endpoint) throws IOException;
    }

    PinnedEndpoints(PinnedList<Block> blocks, BlockCache blockForms) {
        this.blocks = blocks;
        this.blockForms = blockForms;
    }

    public void writeTo(Writer writer) throws IOException {
        blocks.whilePinned(() -> {
            for (Block block : blocks) {
                for (Endpoint endpoint : block.endpoints(blockForms)) {
                    writer.write(endpoint);
                }
            }
        });
    }
}
