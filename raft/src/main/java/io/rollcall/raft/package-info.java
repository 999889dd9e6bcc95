/**
 * Persistent entries: a replicated, durable map behind {@link io.rollcall.raft.PersistentStore}. The types of the Raft
 * engine stay inside this module. No call blocks: a request that needs a quorum gets its answer later.
 */
@NullMarked
package io.rollcall.raft;

import org.jspecify.annotations.NullMarked;
