/** Tests real clients. Each contract runs against a node, a secured node, and a Eureka server that proves it right. */
@NullMarked
package io.rollcall.server.system.clients;

import org.jspecify.annotations.NullMarked;
