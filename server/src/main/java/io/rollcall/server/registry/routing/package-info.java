/** What DNS and the Consul catalog share: how proxies see an instance, and the time after a restart. */
@NullMarked
package io.rollcall.server.registry.routing;

import org.jspecify.annotations.NullMarked;
