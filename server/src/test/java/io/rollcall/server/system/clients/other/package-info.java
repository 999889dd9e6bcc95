/** Tests the Eureka clients of other languages. */
@NullMarked
package io.rollcall.server.system.clients.other;

import org.jspecify.annotations.NullMarked;
