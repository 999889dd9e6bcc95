/** The routes of {@code rollcall maintenance}. {@link MaintenanceResource} is the entry. */
@NullMarked
package io.rollcall.server.protocol.v1.maintenance;

import org.jspecify.annotations.NullMarked;
