/** Replays traffic that was recorded at real Eureka servers. */
@NullMarked
package io.rollcall.server.conformance.golden;

import org.jspecify.annotations.NullMarked;
