/** What a node knows of the other nodes, how it asks them, and the report of the cluster. */
@NullMarked
package io.rollcall.server.cluster;

import org.jspecify.annotations.NullMarked;
