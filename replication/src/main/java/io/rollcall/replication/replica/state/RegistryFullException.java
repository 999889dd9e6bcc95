package io.rollcall.replication.replica.state;

/** A limit of the registry refuses a change, and nothing was changed. The message names the limit. */
public final class RegistryFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RegistryFullException(String why) {
        // No stack trace: a full node refuses many requests.
        super(why, null, false, false);
    }
}
