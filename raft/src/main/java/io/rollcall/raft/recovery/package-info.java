/** Reads the data of a stopped member, and forms a new group from it after the majority was lost. */
@NullMarked
package io.rollcall.raft.recovery;

import org.jspecify.annotations.NullMarked;
