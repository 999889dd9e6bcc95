package io.rollcall.server.registry.watch;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A watcher's connection that accepts data only as a test allows. */
final class ScriptedConnection implements WatcherConnection {
    final List<String> written = new ArrayList<>();
    private final List<Runnable> writableListeners = new ArrayList<>();
    /** Number of writes that are still accepted. */
    private int acceptedWrites = Integer.MAX_VALUE;

    boolean drained = true;
    /** Number of calls of {@link #isDrained}. */
    int drainedCalls;

    boolean hasRoom = true;
    boolean finished;
    boolean aborted;

    /** Accepts this number of further writes. */
    void accept(int writes) {
        acceptedWrites = writes;
        if (acceptedWrites > 0) {
            List<Runnable> now = List.copyOf(writableListeners);
            writableListeners.clear();
            now.forEach(Runnable::run);
        }
    }

    String text() {
        return String.join("", written);
    }

    /** The token of the last event of a stream. */
    WatchToken token() {
        String text = text();
        int from = text.lastIndexOf("\nid: ") + 5;
        return WatchToken.read(text.substring(from, text.indexOf('\n', from))).orElseThrow();
    }

    @Override
    public boolean canWrite() {
        return acceptedWrites > 0;
    }

    @Override
    public void write(byte[] bytes) {
        acceptedWrites--;
        written.add(new String(bytes, StandardCharsets.UTF_8));
    }

    @Override
    public boolean hasRoomFor(byte[] frame) {
        return hasRoom;
    }

    @Override
    public void whenWritable(Runnable task) {
        writableListeners.add(task);
    }

    @Override
    public boolean isDrained() {
        drainedCalls++;
        return drained;
    }

    @Override
    public void finish() {
        finished = true;
    }

    @Override
    public void abort() {
        aborted = true;
    }
}
