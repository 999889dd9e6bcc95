package io.rollcall.server.registry.read;

import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.view.Block;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value for each of some {@link Block}s. A later version reuses the values of unchanged blocks, so a change in a large
 * application reads only one block again. It keeps no instance from being garbage-collected. Immutable.
 */
public final class BlockValues<V extends BlockValues.Value> {

    /** The heap of a block's identity, of its places in the map and the list, and of a value's own object. */
    private static final int BLOCK_BYTES = 100;

    /** What a reader derives from one block. It must not refer to the block or to its instances. */
    public interface Value {
        /** The approximate heap of the objects that this value refers to. */
        long bytes();
    }

    /** By {@link Block#identity}. */
    private final Map<Object, V> byBlock = new HashMap<>();

    private final List<V> values = new ArrayList<>();
    private long bytes;

    /**
     * @param earlier values of an equal function {@code read}
     * @param grant gets the heap of each value that is read
     */
    public BlockValues(List<Block> wanted, @Nullable BlockValues<V> earlier, Grant grant, Function<Block, V> read) {
        grant.take((long) BLOCK_BYTES * wanted.size());
        Map<Object, V> known = earlier == null ? Map.of() : earlier.byBlock;
        for (Block block : wanted) {
            V value = known.get(block.identity());
            if (value == null) {
                value = read.apply(block);
                grant.take(value.bytes());
            }
            byBlock.put(block.identity(), value);
            values.add(value);
            bytes += BLOCK_BYTES + value.bytes();
        }
    }

    /** In the order of the blocks. The caller must not change the list. */
    public List<V> values() {
        return values;
    }

    public long bytes() {
        return bytes;
    }
}
