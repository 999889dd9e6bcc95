/**
 * Connections that need no DNS once they have worked, and HTTP/1.1 over them. The server uses them too. No public API.
 */
@NullMarked
package io.rollcall.client.internal.net;

import org.jspecify.annotations.NullMarked;
