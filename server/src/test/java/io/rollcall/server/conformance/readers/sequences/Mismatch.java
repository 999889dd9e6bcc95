package io.rollcall.server.conformance.readers.sequences;

/** The nodes and the model differ about one instance. */
final class Mismatch extends AssertionError {
    private static final long serialVersionUID = 1;

    final int instance;

    Mismatch(int instance, String how) {
        super("instance " + instance + ": " + how);
        this.instance = instance;
    }
}
