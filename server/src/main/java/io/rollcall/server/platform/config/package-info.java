/**
 * Configuration: the list of all keys with type, default and meaning, and the code that merges file, environment and
 * flags.
 */
@NullMarked
package io.rollcall.server.platform.config;

import org.jspecify.annotations.NullMarked;
