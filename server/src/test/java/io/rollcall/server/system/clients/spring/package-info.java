/** Tests Spring Cloud's Eureka client. */
@NullMarked
package io.rollcall.server.system.clients.spring;

import org.jspecify.annotations.NullMarked;
