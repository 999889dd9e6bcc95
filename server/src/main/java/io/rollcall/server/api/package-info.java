/**
 * The documents of the native API, as records that resources write and commands read.
 */
@NullMarked
package io.rollcall.server.api;

import org.jspecify.annotations.NullMarked;
