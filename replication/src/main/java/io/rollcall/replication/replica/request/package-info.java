/** Processes the requests of clients, operators and Eureka servers. */
@NullMarked
package io.rollcall.replication.replica.request;

import org.jspecify.annotations.NullMarked;
