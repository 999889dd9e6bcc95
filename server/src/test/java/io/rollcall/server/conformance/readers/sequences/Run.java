package io.rollcall.server.conformance.readers.sequences;

import java.util.List;

/** Nodes that take the steps of a {@link Sequence}. Each method throws {@link Mismatch} if a reader differs from the model. */
interface Run extends AutoCloseable {
    void start();

    /** Returns false if it skips the step. */
    boolean take(Step step);

    List<Step> taken();

    void compare();

    @Override
    void close();
}
