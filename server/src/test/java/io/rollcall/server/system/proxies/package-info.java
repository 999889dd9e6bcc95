/** Real proxies in front of nodes, with the configurations of the manual. */
@NullMarked
package io.rollcall.server.system.proxies;

import org.jspecify.annotations.NullMarked;
