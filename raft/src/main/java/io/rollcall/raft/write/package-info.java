/** Collects commands into batches, and submits each to the leader until it is committed or its time is up. */
@NullMarked
package io.rollcall.raft.write;

import org.jspecify.annotations.NullMarked;
