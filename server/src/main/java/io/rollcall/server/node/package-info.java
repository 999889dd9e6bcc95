/**
 * Wiring of a node. {@link io.rollcall.server.node.Node} puts the parts together and passes them the real
 * clocks, threads and random numbers.
 */
@NullMarked
package io.rollcall.server.node;

import org.jspecify.annotations.NullMarked;
