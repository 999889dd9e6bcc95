package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connection of a client that does not take its answers or pushes, so that they leave the heap budget. It
 * counts what gRPC writes, which follows both the client's HTTP/2 window and its socket. Thread-safe.
 */
final class StalledReader extends ChannelOutboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(StalledReader.class);

    /** The time is counted in checks, so a pause of the node ends no connection. */
    private static final int CHECKS = 10;

    /** Less is no progress: headers and the answers to pings need no window. */
    private static final int PROGRESS_BYTES = 16_384;

    private final ChannelHandlerContext socket;
    private final Duration limit;
    private final BooleanSupplier pushesWait;

    private int unreadAnswers;
    private long bytesSinceProgress;
    private int checksSinceProgress;
    private boolean isWatching;

    StalledReader(ChannelHandlerContext socket, Duration limit, BooleanSupplier pushesWait) {
        this.socket = socket;
        this.limit = limit;
        this.pushesWait = pushesWait;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            wrote(bytes.readableBytes());
        }
        ChannelFuture _ = context.write(message, promise);
    }

    private synchronized void wrote(int bytes) {
        bytesSinceProgress += bytes;
        if (bytesSinceProgress >= PROGRESS_BYTES) {
            progress();
        }
    }

    private void progress() {
        bytesSinceProgress = 0;
        checksSinceProgress = 0;
    }

    synchronized void answerBegins() {
        unreadAnswers++;
        watch();
    }

    /** The client has taken the answer, or has cancelled its call. */
    synchronized void answerEnds() {
        unreadAnswers--;
        progress();
    }

    /** Checks the client from now on, until nothing waits for it. */
    synchronized void watch() {
        if (!isWatching) {
            isWatching = true;
            progress();
            checkLater();
        }
    }

    private void checkLater() {
        if (socket.channel().isActive()) {
            Future<?> _ = socket.executor().schedule(this::check, limit.toMillis() / CHECKS, TimeUnit.MILLISECONDS);
        }
    }

    private void check() {
        if (isStalled()) {
            log.warn(
                    "disconnected the Nacos client at {}, which took no response or push for {} s",
                    socket.channel().remoteAddress(),
                    limit.toSeconds());
            ChannelFuture _ = socket.close();
        }
    }

    private synchronized boolean isStalled() {
        isWatching = socket.channel().isActive() && (unreadAnswers > 0 || pushesWait.getAsBoolean());
        if (isWatching && ++checksSinceProgress > CHECKS) {
            return true;
        }
        if (isWatching) {
            checkLater();
        }
        return false;
    }
}
