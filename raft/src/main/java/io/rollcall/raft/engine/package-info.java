/** One run of the Raft engine, Apache Ratis, with its state machine and the checks around it. */
@NullMarked
package io.rollcall.raft.engine;

import org.jspecify.annotations.NullMarked;
