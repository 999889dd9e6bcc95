/** Logging of the client and the starter, whose backend belongs to the application. */
@NullMarked
package io.rollcall.client.log;

import org.jspecify.annotations.NullMarked;
