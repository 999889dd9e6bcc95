/**
 * Stores the maintenance rules, saves them, and keeps them equal at all nodes.
 */
@NullMarked
package io.rollcall.server.maintenance.rules;

import org.jspecify.annotations.NullMarked;
