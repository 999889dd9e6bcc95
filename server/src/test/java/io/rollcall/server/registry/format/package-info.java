/** Tests of Eureka's XML, its compact formats and its status page, with recorded traffic and generated instances. */
@NullMarked
package io.rollcall.server.registry.format;

import org.jspecify.annotations.NullMarked;
