/** The budget in bytes for all that callers can make a node keep. It is derived from the size of the heap. */
@NullMarked
package io.rollcall.server.platform.memory;

import org.jspecify.annotations.NullMarked;
