/** Evicts expired instances, unless self-preservation holds them. */
@NullMarked
package io.rollcall.replication.replica.preservation;

import org.jspecify.annotations.NullMarked;
