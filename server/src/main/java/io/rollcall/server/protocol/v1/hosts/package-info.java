/** Finds instances by host, zone and metadata across applications, and drains whole hosts. */
@NullMarked
package io.rollcall.server.protocol.v1.hosts;

import org.jspecify.annotations.NullMarked;
