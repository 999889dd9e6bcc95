/** The data directory: its lock, its small files, and reading the log while no engine runs. */
@NullMarked
package io.rollcall.raft.disk;

import org.jspecify.annotations.NullMarked;
