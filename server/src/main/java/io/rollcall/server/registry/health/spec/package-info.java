/** What a registration asks of its health check. */
@NullMarked
package io.rollcall.server.registry.health.spec;

import org.jspecify.annotations.NullMarked;
