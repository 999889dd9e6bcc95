/** Settings, members and status of the store. These types do not show the engine. */
@NullMarked
package io.rollcall.raft.model;

import org.jspecify.annotations.NullMarked;
