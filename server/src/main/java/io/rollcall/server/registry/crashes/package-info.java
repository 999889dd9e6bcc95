/** Finds crashed instances before their leases end. docs/internals/crashes.md has the rules. */
@NullMarked
package io.rollcall.server.registry.crashes;

import org.jspecify.annotations.NullMarked;
