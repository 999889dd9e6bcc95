/** Strict parsing of HTTP/1.1. */
@NullMarked
package io.rollcall.server.platform.http.wire;

import org.jspecify.annotations.NullMarked;
