package io.rollcall.raft.transport.link;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The open connections of a port. Strangers can delay no member: of the connections without a greeting, the oldest one
 * makes room. Guarded by itself.
 */
final class Callers implements Closeable {
    /** Connections that have not greeted yet. */
    static final int MAX_NEW = 50;

    /** Far more than a group has members. */
    static final int MAX_MEMBERS = 50;

    /** Threads for one member. That of a replaced connection stays while it waits for a hanging disk. */
    static final int MAX_THREADS = 16;

    /** In the order of their arrival. */
    private final Set<Socket> fresh = new LinkedHashSet<>();

    private final Map<String, Socket> members = new HashMap<>();
    /** The member that each thread serves, by the thread's connection. */
    private final Map<Socket, String> threads = new HashMap<>();

    private boolean closed;

    synchronized void add(Socket caller) {
        fresh.add(caller);
        if (closed) {
            LinkConnection.closeQuietly(caller);
        } else if (fresh.size() > MAX_NEW) {
            Iterator<Socket> oldest = fresh.iterator();
            LinkConnection.closeQuietly(oldest.next());
            oldest.remove();
        }
    }

    /** A member has one connection. Its new one replaces the last one, which may be dead without an error. */
    synchronized void greeted(Socket caller, String id) throws IOException {
        if (!fresh.remove(caller) || closed) {
            throw new IOException("the connection was closed during its greeting");
        }
        boolean hasThread = Collections.frequency(threads.values(), id) < MAX_THREADS;
        if (!hasThread || !(members.containsKey(id) || members.size() < MAX_MEMBERS)) {
            throw new IOException("there are too many connections from other members");
        }
        threads.put(caller, id);
        Socket last = members.put(id, caller);
        if (last != null) {
            LinkConnection.closeQuietly(last);
        }
    }

    synchronized boolean has(String id) {
        return members.containsKey(id);
    }

    /** The member's connection has ended. Its thread still runs. */
    synchronized void ended(Socket caller) {
        members.values().remove(caller);
    }

    synchronized void remove(Socket caller) {
        threads.remove(caller);
        fresh.remove(caller);
        members.values().remove(caller);
    }

    @Override
    public synchronized void close() {
        closed = true;
        fresh.forEach(LinkConnection::closeQuietly);
        members.values().forEach(LinkConnection::closeQuietly);
    }
}
