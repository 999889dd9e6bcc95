/** Keeps the ephemeral instances of gRPC clients registered for as long as their connections live. */
@NullMarked
package io.rollcall.server.protocol.nacos.lease;

import org.jspecify.annotations.NullMarked;
