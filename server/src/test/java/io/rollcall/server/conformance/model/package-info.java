/** Compares random histories with a model of a Eureka server. */
@NullMarked
package io.rollcall.server.conformance.model;

import org.jspecify.annotations.NullMarked;
