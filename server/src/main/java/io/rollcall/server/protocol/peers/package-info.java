/** Transport of messages between nodes over HTTP. Each message proves that its sender knows the cluster's secret. */
@NullMarked
package io.rollcall.server.protocol.peers;

import org.jspecify.annotations.NullMarked;
