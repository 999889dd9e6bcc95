/**
 * The formats of answers: JSON, XML, the compact formats of both, and gzip. Eureka answers in XML if a client states no
 * format. Woodstox reads and writes XML token by token; no document can make the server load a class.
 */
@NullMarked
package io.rollcall.server.registry.format;

import org.jspecify.annotations.NullMarked;
