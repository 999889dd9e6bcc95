/**
 * Conformance tests of the Eureka REST API. They use only HTTP, so that the same tests run against Rollcall and against
 * the reference, a Spring Cloud Eureka server.
 *
 * <p>{@code GoldenReplayTest} replays recorded traffic. {@code
 * RandomWalkTest} compares random histories with a model of the reference. {@code
 * TrapsTest} covers the details that break real clients. Each deliberate difference
 * between Rollcall and the reference is listed once with its reason, and a test fails if none exercises it. {@code
 * ServerUnderTest} describes how to choose the server.
 */
@NullMarked
package io.rollcall.server.conformance;

import org.jspecify.annotations.NullMarked;
