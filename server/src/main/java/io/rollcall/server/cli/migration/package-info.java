/** Migration commands. They use only the Eureka client protocol, so each registry may be a Eureka server. */
@NullMarked
package io.rollcall.server.cli.migration;

import org.jspecify.annotations.NullMarked;
