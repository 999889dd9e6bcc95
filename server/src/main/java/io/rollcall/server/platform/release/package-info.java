/** The version and the commit of this build. */
@NullMarked
package io.rollcall.server.platform.release;

import org.jspecify.annotations.NullMarked;
