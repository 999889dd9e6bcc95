/**
 * Programs that run in processes of their own with Spring's class path, and do not use Rollcall: the Eureka server for
 * the comparison, a standard Spring Cloud client, and Netflix's client.
 */
@NullMarked
package io.rollcall.benchmarks.spring;

import org.jspecify.annotations.NullMarked;
