package io.rollcall.replication.replica.request;

import io.rollcall.replication.replica.state.LiveInstance;

/**
 * A request that a client sent to this node itself, and that was accepted. This node must forward it to other
 * registries. Changes from other nodes or Eureka servers, and expiry, are never reported this way.
 *
 * @param instance its state after the request; for a cancel, the state before
 */
public record ClientChange(Kind kind, LiveInstance instance) {
    public enum Kind {
        /** A registration, even if it changed nothing. */
        REGISTERED,
        RENEWED,
        CANCELLED,
        /** An operator set the status. */
        STATUS_SET,
        /** An operator removed the override. */
        STATUS_CLEARED,
        /** Metadata was added to the instance's own. */
        METADATA_SET
    }
}
