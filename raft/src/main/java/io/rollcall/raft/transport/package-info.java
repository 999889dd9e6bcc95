/**
 * Carries the engine's messages between members. Only this package uses the transport and appender classes of
 * Ratis, and {@code RatisAssumptionsTest} pins what it needs from them.
 */
@NullMarked
package io.rollcall.raft.transport;

import org.jspecify.annotations.NullMarked;
