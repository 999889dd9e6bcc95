package io.rollcall.client.internal;

import java.util.stream.Stream;

/** Recognizes threads that must not wait, without a dependency on their libraries. */
public final class EventLoops {
    /** The name of the client's own loop. */
    public static final String CLIENT_LOOP = "rollcall-client";

    private EventLoops() {}

    /** Whether a thread belongs to Reactor's or Netty's event loops, also of a shaded copy, or is a client's loop. */
    public static boolean includes(Thread thread) {
        for (Class<?> type = thread.getClass(); type != Thread.class; type = type.getSuperclass()) {
            if (Stream.of(type.getInterfaces())
                    .anyMatch(each -> each.getSimpleName().equals("NonBlocking"))) {
                return true;
            }
            if (type.getSimpleName().equals("FastThreadLocalThread")) {
                return !permitsBlocking(type, thread);
            }
        }
        return thread.getName().equals(CLIENT_LOOP);
    }

    /** A framework can use Netty's class for its workers too. Old versions of Netty cannot tell. */
    private static boolean permitsBlocking(Class<?> netty, Thread thread) {
        try {
            return Boolean.TRUE.equals(netty.getMethod("permitBlockingCalls").invoke(thread));
        } catch (ReflectiveOperationException old) {
            return false;
        }
    }
}
