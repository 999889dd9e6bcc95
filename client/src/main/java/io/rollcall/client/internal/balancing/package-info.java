/** Which instance gets a call, and what follows if the call fails. The Spring starter uses the same rules. */
@NullMarked
package io.rollcall.client.internal.balancing;

import org.jspecify.annotations.NullMarked;
