/**
 * Finds out whether members have applied the same entries. Raft guarantees that only while no member forgets what it has
 * confirmed, and a folder that was restored from an old copy does. This package knows neither the engine nor the network.
 */
@NullMarked
package io.rollcall.raft.agreement;

import org.jspecify.annotations.NullMarked;
