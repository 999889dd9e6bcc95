/** One node's copy of the ephemeral entries. {@code Replica} guards the parts below by one lock. */
@NullMarked
package io.rollcall.replication.replica;

import org.jspecify.annotations.NullMarked;
