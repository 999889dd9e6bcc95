/** What a replica knows of other nodes, and how it merges their writes. */
@NullMarked
package io.rollcall.replication.replica.cluster;

import org.jspecify.annotations.NullMarked;
