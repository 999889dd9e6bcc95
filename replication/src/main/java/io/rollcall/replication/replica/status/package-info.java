/** The rule of docs/internals/status.md for the status of an instance, which both modes share. It has no state. */
@NullMarked
package io.rollcall.replication.replica.status;

import org.jspecify.annotations.NullMarked;
