/** The commands that copy and compare registries: Rollcall nodes, Eureka servers and Nacos servers. */
@NullMarked
package io.rollcall.server.cli.migration;

import org.jspecify.annotations.NullMarked;
