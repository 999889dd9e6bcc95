/** Reads and decodes text files that people edit. */
@NullMarked
package io.rollcall.server.platform.files;

import org.jspecify.annotations.NullMarked;
