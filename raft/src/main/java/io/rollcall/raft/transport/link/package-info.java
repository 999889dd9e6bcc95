/** Connections between members: requests with answers, and notices without. This package knows nothing of Raft. */
@NullMarked
package io.rollcall.raft.transport.link;

import org.jspecify.annotations.NullMarked;
