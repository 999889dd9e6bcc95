/** Saves the records of a replica as its last list, and loads them after a restart. The server owns the file. */
@NullMarked
package io.rollcall.replication.replica.restart;

import org.jspecify.annotations.NullMarked;
