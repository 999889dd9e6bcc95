/**
 * Each namespace's own instances. A view is an immutable snapshot, and each change publishes a new one, so that reads take
 * no lock and never see a partial change.
 */
@NullMarked
package io.rollcall.server.registry.view;

import org.jspecify.annotations.NullMarked;
