/**
 * An HTTP/1.1 client, and connections that use the last known addresses of a host while DNS fails. The server uses this
 * package too. It is not a public API.
 */
@NullMarked
package io.rollcall.client.internal.net;

import org.jspecify.annotations.NullMarked;
