/**
 * The look-ups, rendered answers and caches that protocols use. A change renders one block again, and reads of an
 * unchanged view render nothing.
 */
@NullMarked
package io.rollcall.server.registry.read;

import org.jspecify.annotations.NullMarked;
