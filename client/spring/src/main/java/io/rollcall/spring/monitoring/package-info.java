/**
 * Links, health checks and metrics, for Spring's actuator and Spring Boot Admin.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.monitoring;

import org.jspecify.annotations.NullMarked;
