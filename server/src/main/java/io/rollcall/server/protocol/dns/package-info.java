/** An authoritative DNS server that answers A, AAAA and SRV queries for the registered applications. */
@NullMarked
package io.rollcall.server.protocol.dns;

import org.jspecify.annotations.NullMarked;
