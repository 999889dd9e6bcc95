/**
 * One package for each protocol. A resource parses a request, calls the {@link io.rollcall.server.registry.Registry} or
 * the reader, and converts the result to a response. It contains no registry logic.
 */
@NullMarked
package io.rollcall.server.protocol;

import org.jspecify.annotations.NullMarked;
