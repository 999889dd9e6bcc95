/** What the registry builds on: the environment and stored names here, and one technique in each package below. */
@NullMarked
package io.rollcall.server.platform;

import org.jspecify.annotations.NullMarked;
