/** Decides who may send a request, and logs who did. */
@NullMarked
package io.rollcall.server.platform.http.guard;

import org.jspecify.annotations.NullMarked;
