/** The gRPC port for Nacos clients 2.x and later: messages, connections and their requests. */
@NullMarked
package io.rollcall.server.protocol.nacos.grpc;

import org.jspecify.annotations.NullMarked;
