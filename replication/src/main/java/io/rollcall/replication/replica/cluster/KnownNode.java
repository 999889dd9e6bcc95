package io.rollcall.replication.replica.cluster;

import io.rollcall.replication.record.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * One node as this one sees it.
 *
 * @param sinceVouched how long ago its last vouch arrived here; empty if none has
 * @param seq its last write that is merged here
 * @param behind number of its writes that are known but not merged here yet
 * @param homes number of live instances whose home it is
 * @param hidden how many of them are hidden because it is silent
 * @param preserved whether any node keeps its instances by self-preservation
 */
public record KnownNode(
        NodeId id, Optional<Duration> sinceVouched, long seq, long behind, int homes, int hidden, boolean preserved) {}
