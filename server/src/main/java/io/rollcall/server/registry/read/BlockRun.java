package io.rollcall.server.registry.read;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.Block;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Consecutive blocks of an answer, and their division into {@link AnswerSegment}s.
 *
 * <p>Tiny applications share a segment, because each segment has its own Huffman table. Large segments would make a change
 * expensive. The names of applications decide where a segment begins, so a change seldom moves other boundaries.
 *
 * @param firsts the positions of the blocks that begin an application
 */
record BlockRun(List<Block> blocks, BitSet firsts) {

    /** The average number of instances in a segment of tiny applications. */
    private static final int USUAL_INSTANCES = 16;

    private static final int MIX = 0x9E3779B9;

    /** Marks the start of an application in {@link #content}. */
    private static final Object FIRST = new Object();

    static BlockRun of(List<List<Block>> applications) {
        BlockRun run = new BlockRun(new ArrayList<>(), new BitSet());
        for (List<Block> application : applications) {
            run.firsts.set(run.blocks.size());
            run.blocks.addAll(application);
        }
        return run;
    }

    /** The position after the segment that begins at {@code from}. */
    int endOfSegment(int from) {
        int instances = blocks.get(from).size();
        long bytes = blocks.get(from).jsonBytes();
        for (int next = from + 1; next < blocks.size(); next++) {
            Block block = blocks.get(next);
            instances += block.size();
            bytes += block.jsonBytes();
            // The rows of the index use the low bits of the same hash.
            int draw = ((block.application().hashCode() * MIX) >>> 16) % USUAL_INSTANCES;
            if (draw < block.size() || instances > Block.CAPACITY || bytes > Block.MAX_BYTES) {
                return next;
            }
        }
        return blocks.size();
    }

    /** A key that is equal for the same blocks in the same applications. It keeps no block in memory. */
    List<Object> content(int from, int to) {
        List<Object> content = new ArrayList<>(2 * (to - from));
        for (int at = from; at < to; at++) {
            if (firsts.get(at)) {
                content.add(FIRST);
            }
            content.add(blocks.get(at).identity());
        }
        return content;
    }

    LiveInstance lastBefore(int position) {
        Block block = blocks.get(position - 1);
        return block.instances().get(block.size() - 1);
    }
}
