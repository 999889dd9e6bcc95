/** The web page of a node. */
@NullMarked
package io.rollcall.server.protocol.v1.page;

import org.jspecify.annotations.NullMarked;
