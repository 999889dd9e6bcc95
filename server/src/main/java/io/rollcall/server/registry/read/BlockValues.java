package io.rollcall.server.registry.read;

import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.view.Block;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value for each of some {@link Block}s. A later version reuses the values of unchanged blocks, so a change in a large
 * application reads only one block again. It keeps no instance from being garbage-collected. Immutable.
 */
public final class BlockValues<V extends BlockValues.Value> {

    /** The heap of a weak reference, of the places in both lists, and of a value's own object. */
    private static final int BLOCK_BYTES = 100;

    /** What a reader derives from one block. It must not refer to the block or to its instances. */
    public interface Value {
        /** The approximate heap of what it refers to. */
        long bytes();
    }

    private final List<WeakReference<Block>> blocks = new ArrayList<>();
    private final List<V> values = new ArrayList<>();
    private long bytes;

    /**
     * @param earlier values of an equal function {@code read}
     * @param grant gets the heap of each value that is read
     */
    public BlockValues(List<Block> wanted, @Nullable BlockValues<V> earlier, Grant grant, Function<Block, V> read) {
        grant.take((long) BLOCK_BYTES * wanted.size());
        Map<Block, V> known = earlier == null ? Map.of() : earlier.byBlock();
        for (Block block : wanted) {
            V value = known.get(block);
            if (value == null) {
                value = read.apply(block);
                grant.take(value.bytes());
            }
            blocks.add(new WeakReference<>(block));
            values.add(value);
            bytes += BLOCK_BYTES + value.bytes();
        }
    }

    private Map<Block, V> byBlock() {
        Map<Block, V> known = new IdentityHashMap<>(blocks.size());
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i).get();
            if (block != null) {
                known.put(block, values.get(i));
            }
        }
        return known;
    }

    /** In the order of the blocks. The caller must not change the list. */
    public List<V> values() {
        return values;
    }

    public long bytes() {
        return bytes;
    }
}
