/** The records, leases and live instances of a replica, and the classes that keep them consistent. */
@NullMarked
package io.rollcall.replication.replica.state;

import org.jspecify.annotations.NullMarked;
