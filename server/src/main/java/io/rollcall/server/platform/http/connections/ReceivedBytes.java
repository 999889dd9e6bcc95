package io.rollcall.server.platform.http.connections;

import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;

/** The heap that received bytes use while a filter waits for the rest. */
public final class ReceivedBytes {
    /** Maximum size of one read. A buffer keeps the whole array of its read in the heap. */
    public static final int MAX_READ = 32_768;

    private ReceivedBytes() {}

    /** The bytes that a buffer keeps in the heap; an estimate if it consists of several arrays. */
    public static int heapBytes(Buffer buffer) {
        return buffer.hasArray() ? buffer.array().length : buffer.limit() + MAX_READ;
    }

    /** Copies a buffer that Grizzly has joined from several reads. Each read costs objects, even for one byte. */
    public static Buffer compact(Buffer buffer) {
        if (!buffer.isComposite()) {
            return buffer;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return Buffers.wrap(MemoryManager.DEFAULT_MEMORY_MANAGER, bytes);
    }
}
