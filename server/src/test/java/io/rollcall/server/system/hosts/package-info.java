/** Secured nodes and real clients on separate hosts, which are Linux namespaces. */
@NullMarked
package io.rollcall.server.system.hosts;

import org.jspecify.annotations.NullMarked;
