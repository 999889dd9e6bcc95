/** Requests that this node sends to other nodes and to Eureka servers. */
@NullMarked
package io.rollcall.server.platform.http.outgoing;

import org.jspecify.annotations.NullMarked;
