/** The bounded thread pools that run requests. */
@NullMarked
package io.rollcall.server.platform.http.workers;

import org.jspecify.annotations.NullMarked;
