/** The command {@code export}, which registers the instances of a namespace at a Nacos server. */
@NullMarked
package io.rollcall.server.cli.export;

import org.jspecify.annotations.NullMarked;
