/** The name of a namespace, which routes, access rules and the registry share. */
@NullMarked
package io.rollcall.server.platform.namespace;

import org.jspecify.annotations.NullMarked;
