/**
 * Connections between members. They carry requests, which are answered, and notices, which are not. This package knows
 * nothing of Raft.
 */
@NullMarked
package io.rollcall.raft.transport.link;

import org.jspecify.annotations.NullMarked;
