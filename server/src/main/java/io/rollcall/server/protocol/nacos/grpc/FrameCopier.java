package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledHeapByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Copies each HTTP/2 frame into a buffer of its own size, which counts in the budget until gRPC releases it. gRPC keeps up
 * to 1,000 small frames of each call, and each would otherwise pin the whole buffer in which it arrived. Runs on the
 * thread of the connection.
 */
final class FrameCopier extends ChannelInboundHandlerAdapter {
    private static final int PREFACE_BYTES = 24;
    private static final int HEADER_BYTES = 9;

    /** HTTP/2's default, which gRPC does not raise. */
    private static final int MAX_PAYLOAD_BYTES = 16_384;

    /** The objects of Netty, gRPC and this class for one frame. */
    private static final int FRAME_BYTES = 384;

    private final InboundMemory memory;
    private final byte[] header = new byte[HEADER_BYTES];
    private int headerBytes;
    private boolean hasPreface;

    /** Null while a header arrives. */
    private @Nullable ByteBuf frame;

    FrameCopier(InboundMemory memory) {
        this.memory = memory;
    }

    private static final class CountedBuffer extends UnpooledHeapByteBuf {
        private final InboundMemory.Hold hold;

        CountedBuffer(int length, InboundMemory memory) {
            super(UnpooledByteBufAllocator.DEFAULT, length, length);
            hold = memory.hold(FRAME_BYTES + length);
        }

        @Override
        protected void deallocate() {
            hold.release();
            super.deallocate();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && context.channel().isActive()) {
                ByteBuf next = frame == null ? begin(context, bytes) : frame;
                if (next != null) {
                    next.writeBytes(bytes, Math.min(bytes.readableBytes(), next.writableBytes()));
                    frame = next.isWritable() ? next : null;
                    if (frame == null) {
                        context.fireChannelRead(next);
                    }
                }
            }
        } finally {
            bytes.release();
        }
    }

    /** Returns the buffer for the next frame once its length is known. */
    private @Nullable ByteBuf begin(ChannelHandlerContext context, ByteBuf bytes) {
        if (!hasPreface) {
            hasPreface = true;
            return new CountedBuffer(PREFACE_BYTES, memory);
        }
        int part = Math.min(bytes.readableBytes(), HEADER_BYTES - headerBytes);
        bytes.readBytes(header, headerBytes, part);
        headerBytes = (headerBytes + part) % HEADER_BYTES;
        if (headerBytes > 0) {
            return null;
        }
        int length = (header[0] & 0xff) << 16 | (header[1] & 0xff) << 8 | (header[2] & 0xff);
        if (length > MAX_PAYLOAD_BYTES) {
            // With TLS, the channel stays active until the close is sent.
            bytes.skipBytes(bytes.readableBytes());
            ChannelFuture _ = context.close();
            return null;
        }
        return new CountedBuffer(HEADER_BYTES + length, memory).writeBytes(header);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (frame != null) {
            frame.release();
            frame = null;
        }
        memory.close();
    }
}
