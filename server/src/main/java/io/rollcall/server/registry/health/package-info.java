/**
 * Active health checks of persistent entries, which send no heartbeat. A hash selects the node that checks an entry. A
 * check connects only to an IP address and port that {@link io.rollcall.server.platform.network.AllowList} permits, never to a
 * host name or URL.
 */
@NullMarked
package io.rollcall.server.registry.health;

import org.jspecify.annotations.NullMarked;
