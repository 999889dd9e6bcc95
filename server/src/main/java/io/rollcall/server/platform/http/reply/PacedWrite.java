package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.http.connections.UnreadData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.function.Supplier;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.WriteHandler;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.CompositeBuffer;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/**
 * Writes a body from memory in steps, each when the kernel has taken the one before. No thread waits for the client.
 * Grizzly calls it on one thread at a time.
 */
final class PacedWrite implements WriteHandler {

    /** A slow client keeps one step encrypted for itself. */
    private static final int TLS_STEP_BYTES = 32_768;

    /** A slow client keeps only references to the arrays of a step. Smaller steps take more system calls. */
    private static final int PLAIN_STEP_BYTES = 262_144;

    private final ReplySender sender;
    private final Response response;
    private final NIOConnection connection;
    private final NIOOutputStream out;
    private final int stepBytes;
    private final Iterator<ByteBuffer> pieces;
    private final Supplier<UnreadData.Claim> claimBody;
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private UnreadData.@Nullable Claim claim;

    /**
     * @param pieces are consumed
     * @param claimBody counts the body in the heap budget. It is called only if the client does not take all at once
     */
    PacedWrite(
            ReplySender sender,
            Request request,
            Response response,
            Iterator<ByteBuffer> pieces,
            Supplier<UnreadData.Claim> claimBody) {
        this.sender = sender;
        this.response = response;
        this.connection = (NIOConnection) request.getRequest().getConnection();
        this.out = response.getNIOOutputStream();
        this.stepBytes = request.isSecure() ? TLS_STEP_BYTES : PLAIN_STEP_BYTES;
        this.pieces = pieces;
        this.claimBody = claimBody;
    }

    void begin() {
        connection.setMaxAsyncWriteQueueSize(1);
        onWritePossible();
    }

    @Override
    public void onWritePossible() {
        try {
            while (hasRemaining() && out.canWrite()) {
                out.write(nextStep());
            }
        } catch (IOException gone) {
            onError(gone);
            return;
        }
        if (hasRemaining()) {
            claim = claim == null ? claimBody.get() : claim;
            StalledClientCheck.begin(connection, response, sender);
            out.notifyCanWrite(this);
        } else {
            release();
            sender.endOnceRead(connection, response);
        }
    }

    private boolean hasRemaining() {
        while (!piece.hasRemaining() && pieces.hasNext()) {
            piece = pieces.next();
        }
        return piece.hasRemaining();
    }

    private Buffer nextStep() {
        CompositeBuffer step = CompositeBuffer.newBuffer(connection.getMemoryManager());
        while (step.remaining() < stepBytes && hasRemaining()) {
            int length = Math.min(stepBytes - step.remaining(), piece.remaining());
            step.append(Buffers.wrap(MemoryManager.DEFAULT_MEMORY_MANAGER, piece.slice(piece.position(), length)));
            piece.position(piece.position() + length);
        }
        return step;
    }

    @Override
    public void onError(Throwable gone) {
        release();
        connection.terminateSilently();
        ReplySender.finish(response);
    }

    private void release() {
        if (claim != null) {
            claim.release();
        }
    }
}
