/**
 * One verdict for each application, from its instances, its recent past and the settings. {@link Outages} is the entry.
 */
@NullMarked
package io.rollcall.server.outages;

import org.jspecify.annotations.NullMarked;
