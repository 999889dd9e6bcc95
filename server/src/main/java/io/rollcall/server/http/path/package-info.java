/** The path prefix below which a node also serves its routes. */
@NullMarked
package io.rollcall.server.http.path;

import org.jspecify.annotations.NullMarked;
