/** The infrastructure below the registry. Each subpackage covers one topic, such as HTTP or TLS. */
@NullMarked
package io.rollcall.server.platform;

import org.jspecify.annotations.NullMarked;
