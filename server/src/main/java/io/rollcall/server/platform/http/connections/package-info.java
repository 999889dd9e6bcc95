/** What happens to a connection before its bytes are read as HTTP: limits, and TLS. */
@NullMarked
package io.rollcall.server.platform.http.connections;

import org.jspecify.annotations.NullMarked;
