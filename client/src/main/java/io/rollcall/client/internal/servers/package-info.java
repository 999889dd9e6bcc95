/** Selects the server for each request and watch, and the delay after a failure. */
@NullMarked
package io.rollcall.client.internal.servers;

import org.jspecify.annotations.NullMarked;
