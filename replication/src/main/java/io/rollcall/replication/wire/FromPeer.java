package io.rollcall.replication.wire;

import io.rollcall.replication.record.NodeId;

/**
 * A message and its sender. An answer also has the latest incarnation of the receiver's name that the sender knows, 0
 * if none: it shows a node that another process has its name.
 *
 * @param release the number of the sender's release
 */
public record FromPeer<M>(NodeId sender, int release, long newestOfReceiver, M message) {}
