package io.rollcall.server.platform.memory;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores frequently sent answers in direct buffers, from which the operating system sends without another copy. The
 * garbage collector may free a buffer long after its last use, so at most {@value #MOST} exist at a time; further
 * answers stay on the heap. Not thread-safe.
 */
public final class OutsideHeap {
    static final int MOST = 2;

    private final List<WeakReference<ByteBuffer>> buffers = new ArrayList<>();

    /** Returns the bytes in a direct buffer if one is free, otherwise in a heap buffer. */
    public ByteBuffer hold(byte[] bytes) {
        buffers.removeIf(buffer -> buffer.refersTo(null));
        if (buffers.size() == MOST) {
            return ByteBuffer.wrap(bytes);
        }
        ByteBuffer outside;
        try {
            outside = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        } catch (OutOfMemoryError full) {
            // The operator limits direct memory (-XX:MaxDirectMemorySize). The heap already has these bytes.
            return ByteBuffer.wrap(bytes);
        }
        buffers.add(new WeakReference<>(outside));
        return outside;
    }
}
