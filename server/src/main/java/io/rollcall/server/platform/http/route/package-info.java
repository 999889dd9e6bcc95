/** The route table: which resource and which policy a request gets. */
@NullMarked
package io.rollcall.server.platform.http.route;

import org.jspecify.annotations.NullMarked;
