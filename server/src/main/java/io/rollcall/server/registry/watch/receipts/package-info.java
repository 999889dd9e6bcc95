/** Lets watchers confirm that they have received their messages. */
@NullMarked
package io.rollcall.server.registry.watch.receipts;

import org.jspecify.annotations.NullMarked;
