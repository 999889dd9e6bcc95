/** What the client sends to a server and receives from it, without HTTP. */
@NullMarked
package io.rollcall.client.internal.transport;

import org.jspecify.annotations.NullMarked;
