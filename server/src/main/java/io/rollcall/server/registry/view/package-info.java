/**
 * The registry as clients see it. A view is an immutable snapshot, and each change publishes a new one, so that reads
 * take no lock and never see a partial change. Rendered answers are cached: a change renders one block again, and reads
 * of an unchanged view render nothing.
 */
@NullMarked
package io.rollcall.server.registry.view;

import org.jspecify.annotations.NullMarked;
