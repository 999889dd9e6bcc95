/** The file with all persistent entries that {@code rollcall snapshot} saves and restores. */
@NullMarked
package io.rollcall.server.backup;

import org.jspecify.annotations.NullMarked;
