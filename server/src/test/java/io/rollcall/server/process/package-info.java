/** Starts nodes from the jar, clusters of them, and real Eureka servers, each in its own process. */
@NullMarked
package io.rollcall.server.process;

import org.jspecify.annotations.NullMarked;
