/**
 * Runs {@code maintenance on} and {@code off} in rounds, until callers are safe or the time is over.
 */
@NullMarked
package io.rollcall.server.maintenance.rounds;

import org.jspecify.annotations.NullMarked;
