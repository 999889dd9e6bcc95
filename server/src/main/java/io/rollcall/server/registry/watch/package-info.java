/**
 * Watches: clients receive every change of the visible instances from the position of their token on. A token names what
 * its holder has received, so any node of the cluster can continue the watch. {@link WatchHub} explains the rounds.
 */
@NullMarked
package io.rollcall.server.registry.watch;

import org.jspecify.annotations.NullMarked;
