/** Peer discovery: literal addresses, DNS names and files. Names and files are read again regularly. */
@NullMarked
package io.rollcall.server.platform.discovery;

import org.jspecify.annotations.NullMarked;
