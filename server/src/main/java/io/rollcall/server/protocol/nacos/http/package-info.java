/** The HTTP port for Nacos clients: login, the naming API v1, and its pushes by UDP. */
@NullMarked
package io.rollcall.server.protocol.nacos.http;

import org.jspecify.annotations.NullMarked;
