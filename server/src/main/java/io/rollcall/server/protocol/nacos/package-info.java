/** The Nacos naming protocol, by HTTP and gRPC, on the same registry as all other protocols. */
@NullMarked
package io.rollcall.server.protocol.nacos;

import org.jspecify.annotations.NullMarked;
