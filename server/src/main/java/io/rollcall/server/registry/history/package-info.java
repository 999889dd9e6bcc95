/**
 * What happened to single instances, when and by whom, for people who ask why one is missing. A bounded memory of this
 * node, lost when it stops.
 */
@NullMarked
package io.rollcall.server.registry.history;

import org.jspecify.annotations.NullMarked;
