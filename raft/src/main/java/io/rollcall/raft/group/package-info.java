/** Runs the engine as a member of its group: start, joining, lost leaders, and changes of the members. */
@NullMarked
package io.rollcall.raft.group;

import org.jspecify.annotations.NullMarked;
