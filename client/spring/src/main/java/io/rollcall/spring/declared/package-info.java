/**
 * Loads the services that an application declares, before it takes traffic.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.declared;

import org.jspecify.annotations.NullMarked;
