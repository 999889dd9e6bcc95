/**
 * Adds other instances to a namespace's own: copies of remotes, applications of fallbacks, and Eureka's regions. Only
 * {@code Borrowing} chooses between own and borrowed instances.
 */
@NullMarked
package io.rollcall.server.registry.compose;

import org.jspecify.annotations.NullMarked;
