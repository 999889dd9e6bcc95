/** The API of Netflix Eureka and Spring Cloud, for unchanged clients and Eureka servers. */
@NullMarked
package io.rollcall.server.protocol.eureka;

import org.jspecify.annotations.NullMarked;
