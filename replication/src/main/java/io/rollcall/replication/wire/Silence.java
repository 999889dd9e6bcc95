package io.rollcall.replication.wire;

import java.io.IOException;
import java.util.List;

/** How a node treats the instances of another node (their home) that has stopped confirming that they are alive. */
public enum Silence {
    /** No special treatment: the home is alive, or its instances are hidden one lease after its last sign of life. */
    NONE,
    /** The sender keeps the home's instances listed, because their clients may still be waiting for an answer. */
    HELD,
    /** An operator has confirmed that these instances are gone. */
    RELEASED,
    /** The sender has evidence that the home's process has ended. */
    STOPPED;

    /** The index is the number in messages. */
    private static final List<Silence> BY_NUMBER = List.of(NONE, HELD, RELEASED, STOPPED);

    /** Reads a value of a later release as {@link #NONE}. */
    static Silence read(MessageReader in) throws IOException {
        long number = in.natural("silence");
        return number < BY_NUMBER.size() ? BY_NUMBER.get((int) number) : NONE;
    }

    void write(MessageWriter out) throws IOException {
        out.number(BY_NUMBER.indexOf(this));
    }
}
