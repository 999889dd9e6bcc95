/**
 * The conformance kit: tests of a registry that runs beside old Eureka servers. Each test covers one situation and is
 * named after it.
 *
 * <p>In the first half, the kit plays the old server and sends batches to the target. In the second half, the target
 * has the kit as a peer, and the tests change the target as clients. {@link
 * io.rollcall.server.conformance.kit.OldPeer}, a WireMock, then gives every answer that an old server may give. The kit
 * uses only HTTP: {@code mvn -pl server -am test -Dgroups=conformance -Dtarget=http://host:port/eureka/} runs it against any
 * server. Without a target, it starts a Rollcall node. {@code docs/internals/testing.md} says where Eureka fails.
 */
@NullMarked
package io.rollcall.server.conformance.kit;

import org.jspecify.annotations.NullMarked;
