/**
 * Connections between members: requests with answers, and notices without. This package knows nothing of Raft. Members
 * of releases before it speak gRPC; it recognizes them, and passes their connections on.
 */
@NullMarked
package io.rollcall.raft.transport.link;

import org.jspecify.annotations.NullMarked;
