package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.record.NodeId;
import java.io.IOException;

/**
 * The statement of one record is invalid or too large, and the message around it is intact. All fields of the record
 * have been read.
 */
final class UnreadableStatementException extends IOException {
    private static final long serialVersionUID = 1L;

    UnreadableStatementException(InstanceKey key, NodeId writer, String why) {
        super(key + ", written by " + writer.name() + ": " + Excerpt.of(why, 200));
    }
}
