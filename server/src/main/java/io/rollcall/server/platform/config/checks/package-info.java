/** What a registration asks of its health check. */
@NullMarked
package io.rollcall.server.platform.config.checks;

import org.jspecify.annotations.NullMarked;
