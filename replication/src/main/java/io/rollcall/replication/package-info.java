/**
 * The replication of ephemeral entries. {@link io.rollcall.replication.PeerReplicator} keeps a replica in step with its
 * peers. This module contains no HTTP, starts no thread, and receives its clock from outside, so a simulator can run it.
 */
@NullMarked
package io.rollcall.replication;

import org.jspecify.annotations.NullMarked;
