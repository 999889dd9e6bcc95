/** Finds crashed instances before their leases end. docs/internals/crashes.md has the rules. */
@NullMarked
package io.rollcall.server.liveness.crashes;

import org.jspecify.annotations.NullMarked;
