/** The head of an HTTP/1.1 request: its bytes, its rules and its deadline. */
@NullMarked
package io.rollcall.server.platform.http.wire;

import org.jspecify.annotations.NullMarked;
