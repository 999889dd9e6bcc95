/**
 * Selects instances by application, id, host, zone and metadata.
 */
@NullMarked
package io.rollcall.server.registry.selectors;

import org.jspecify.annotations.NullMarked;
