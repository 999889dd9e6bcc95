/**
 * Balanced calls that avoid an instance which is gone, and ask another one.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.balancing;

import org.jspecify.annotations.NullMarked;
