/** The documents of the native API, as records that resources write and commands read. */
@NullMarked
package io.rollcall.server.protocol.v1.document;

import org.jspecify.annotations.NullMarked;
