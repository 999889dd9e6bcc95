/**
 * Finds the server of Spring Cloud Config in the registry, before the application has a context.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.config;

import org.jspecify.annotations.NullMarked;
