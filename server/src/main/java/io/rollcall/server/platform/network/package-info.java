/** IP addresses, ranges of them, and lists of allowed networks. */
@NullMarked
package io.rollcall.server.platform.network;

import org.jspecify.annotations.NullMarked;
