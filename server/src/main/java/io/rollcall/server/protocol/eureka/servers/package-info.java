/**
 * Replication with Eureka servers over HTTP. {@code io.rollcall.replication.eureka} decides which changes are sent, and
 * when.
 */
@NullMarked
package io.rollcall.server.protocol.eureka.servers;

import org.jspecify.annotations.NullMarked;
