/** Passes a request to Jersey, and takes its response. */
@NullMarked
package io.rollcall.server.platform.http.jersey;

import org.jspecify.annotations.NullMarked;
