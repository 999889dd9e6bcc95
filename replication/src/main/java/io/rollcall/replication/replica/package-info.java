/** One node's copy of the ephemeral entries. {@code Replica} wires the parts below, and guards them by one lock. */
@NullMarked
package io.rollcall.replication.replica;

import org.jspecify.annotations.NullMarked;
