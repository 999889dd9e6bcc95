package io.rollcall.client.internal;

import java.util.regex.Pattern;

/**
 * Recognizes threads that run an I/O loop, without a dependency on their libraries. Such a thread must not wait,
 * because all its connections would stall.
 *
 * <p>Only the stack identifies a loop. Netty and Vert.x use one thread class for loops and workers, and Reactor also
 * marks its {@code parallel} threads as non-blocking, although they serve no connection.
 */
public final class EventLoops {
    /** The name of the client's own loop. */
    public static final String CLIENT_LOOP = "rollcall-client";

    /**
     * Matches the class names of Netty's event loops, on which Reactor Netty, Vert.x and gRPC run. Netty 4.1 has a
     * class for each transport, and the names in 4.2 end in {@code IoEventLoop}. Any package prefix matches, because
     * libraries include shaded copies of Netty.
     */
    private static final Pattern NETTY_LOOP =
            Pattern.compile(".*\\.channel\\..*(Nio|Epoll|KQueue|IOUring|Io)EventLoop");

    private EventLoops() {}

    /**
     * Whether this thread runs an event loop of Netty or of a Rollcall client. The check walks the stack, which is
     * slow, so call it only when the thread is about to block.
     */
    public static boolean includesCurrentThread() {
        return Thread.currentThread().getName().equals(CLIENT_LOOP)
                || StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> isLoop(frame.getClassName())));
    }

    static boolean isLoop(String className) {
        return NETTY_LOOP.matcher(className).matches();
    }
}
