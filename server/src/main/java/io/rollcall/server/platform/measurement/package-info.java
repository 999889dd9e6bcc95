/** What any part of a node measures with. {@link io.rollcall.server.metrics} exports the results. */
@NullMarked
package io.rollcall.server.platform.measurement;

import org.jspecify.annotations.NullMarked;
