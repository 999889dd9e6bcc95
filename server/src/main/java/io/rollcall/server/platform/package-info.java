/** What a node needs that knows nothing of a registry: its environment here, and one technique in each package below. */
@NullMarked
package io.rollcall.server.platform;

import org.jspecify.annotations.NullMarked;
