/** Translates the services and instances of Nacos to those of the registry and back, by pure functions. */
@NullMarked
package io.rollcall.server.protocol.nacos.mapping;

import org.jspecify.annotations.NullMarked;
