/**
 * The JSON of the Eureka protocol, including all its quirks. Readers accept whatever any known client or server sends.
 * Writers produce only what the strictest known reader accepts. {@link
 * io.rollcall.client.wire.LimitedInputStream} limits the size of received data.
 */
@NullMarked
package io.rollcall.client.wire;

import org.jspecify.annotations.NullMarked;
