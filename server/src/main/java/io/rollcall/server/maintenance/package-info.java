/**
 * Takes instances out of service for a deployment or a repair, and puts them back. {@link Maintenance} is the entry.
 */
@NullMarked
package io.rollcall.server.maintenance;

import org.jspecify.annotations.NullMarked;
