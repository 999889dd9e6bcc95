/**
 * Reads other registries, and shows each as a read-only namespace. See docs/regions.md.
 *
 * <p>{@code registry.compose} adds these copies to the lists, because each read needs that.
 */
@NullMarked
package io.rollcall.server.remotes;

import org.jspecify.annotations.NullMarked;
