/**
 * Merges persistent entries from the Raft log with ephemeral instances into the view that clients read. A committed
 * entry wins, and an ephemeral instance of the same id is removed.
 */
@NullMarked
package io.rollcall.server.registry.persistent;

import org.jspecify.annotations.NullMarked;
