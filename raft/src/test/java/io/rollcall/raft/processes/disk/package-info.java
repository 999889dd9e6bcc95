/** A disk for member processes that can hang, and that loses what was not forced. */
@NullMarked
package io.rollcall.raft.processes.disk;

import org.jspecify.annotations.NullMarked;
