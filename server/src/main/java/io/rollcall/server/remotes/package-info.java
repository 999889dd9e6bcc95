/** Reads other registries, and shows each as a read-only namespace. See docs/regions.md. */
@NullMarked
package io.rollcall.server.remotes;

import org.jspecify.annotations.NullMarked;
