/** The contract between a node and its features, which are the protocols and the remotes. */
@NullMarked
package io.rollcall.server.feature;

import org.jspecify.annotations.NullMarked;
