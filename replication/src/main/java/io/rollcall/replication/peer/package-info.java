/** The links to the peers, and the senders of own writes and forwarded renewals. */
@NullMarked
package io.rollcall.replication.peer;

import org.jspecify.annotations.NullMarked;
