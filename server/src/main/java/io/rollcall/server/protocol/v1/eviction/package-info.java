/** Evicts held instances at all nodes on an operator's request. */
@NullMarked
package io.rollcall.server.protocol.v1.eviction;

import org.jspecify.annotations.NullMarked;
