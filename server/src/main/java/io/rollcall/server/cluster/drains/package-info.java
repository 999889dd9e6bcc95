/** Saves the maintenance rules, and keeps them equal at all nodes. */
@NullMarked
package io.rollcall.server.cluster.drains;

import org.jspecify.annotations.NullMarked;
