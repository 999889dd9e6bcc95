/** The node, which puts the registry, its store and the features together. */
@NullMarked
package io.rollcall.server.node;

import org.jspecify.annotations.NullMarked;
