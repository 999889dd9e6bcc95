/** How this process writes its log: format, levels of the libraries, and limits for repeated lines. */
@NullMarked
package io.rollcall.server.platform.logging;

import org.jspecify.annotations.NullMarked;
