package io.rollcall.replication.replica.state;

/** A limit of the registry refuses a change, and nothing was changed. The message names the limit. */
public final class RegistryFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The limits of the registry. The constant names are part of the native API. */
    public enum Limit {
        INSTANCES,
        NAMESPACE_INSTANCES,
        /** The last part of the heap budget, which is reserved for the smaller namespaces. */
        NAMESPACE_HEAP,
        NAMESPACES,
        HEAP
    }

    private final Limit limit;

    public RegistryFullException(Limit limit, String why) {
        // No stack trace: a full node refuses many requests.
        super(why, null, false, false);
        this.limit = limit;
    }

    public Limit limit() {
        return limit;
    }
}
