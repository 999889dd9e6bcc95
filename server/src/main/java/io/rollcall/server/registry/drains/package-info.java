/** Maintenance rules: drains that outlast restarts of instances and nodes. {@link LastingDrains} is the entry. */
@NullMarked
package io.rollcall.server.registry.drains;

import org.jspecify.annotations.NullMarked;
