/** Commands for the cluster, its Raft group and its snapshots. */
@NullMarked
package io.rollcall.server.cli.cluster;

import org.jspecify.annotations.NullMarked;
