/** The HTTP listener, the route table, and the request checks in front of the resources. */
@NullMarked
package io.rollcall.server.platform.http;

import org.jspecify.annotations.NullMarked;
