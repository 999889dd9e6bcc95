/** The operations that HTTP and gRPC clients of Nacos share: login, changes and lists. */
@NullMarked
package io.rollcall.server.protocol.nacos.naming;

import org.jspecify.annotations.NullMarked;
