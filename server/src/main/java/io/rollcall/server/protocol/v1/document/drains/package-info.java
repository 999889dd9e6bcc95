/** The answers to requests that take instances out of service, or put them back. */
@NullMarked
package io.rollcall.server.protocol.v1.document.drains;

import org.jspecify.annotations.NullMarked;
