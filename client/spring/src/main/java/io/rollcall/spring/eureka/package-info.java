/**
 * The settings of the Netflix client, as properties of the starter.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.eureka;

import org.jspecify.annotations.NullMarked;
