/** Grizzly's HTTP codec, made strict. */
@NullMarked
package io.rollcall.server.platform.http.codec;

import org.jspecify.annotations.NullMarked;
