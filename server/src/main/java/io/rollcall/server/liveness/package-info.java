/**
 * Decides which instances seem dead, and evicts them on request. {@link ClusterLiveness} is the entry.
 *
 * <p>Two parts are elsewhere, because each read or renewal needs them. {@code registry.holds} decides who gets calls, and the
 * module {@code replication} has the leases and homes.
 */
@NullMarked
package io.rollcall.server.liveness;

import org.jspecify.annotations.NullMarked;
