/** Tests of the connections between members, with real sockets on loopback. */
@NullMarked
package io.rollcall.raft.transport.link;

import org.jspecify.annotations.NullMarked;
