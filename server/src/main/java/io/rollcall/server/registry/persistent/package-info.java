/**
 * Persistent entries: proposals to the Raft log, and the entries that it has committed. A committed entry wins, and an
 * ephemeral instance of the same id is removed.
 */
@NullMarked
package io.rollcall.server.registry.persistent;

import org.jspecify.annotations.NullMarked;
