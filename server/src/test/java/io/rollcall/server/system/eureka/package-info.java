/** Tests nodes that replicate with real Spring Cloud Eureka servers. */
@NullMarked
package io.rollcall.server.system.eureka;

import org.jspecify.annotations.NullMarked;
