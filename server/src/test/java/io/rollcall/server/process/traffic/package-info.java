/** Clients that use the servers while a test disturbs them, and checks of their lists. */
@NullMarked
package io.rollcall.server.process.traffic;

import org.jspecify.annotations.NullMarked;
