/** Sends the changes of subscribed services to Nacos clients, until they acknowledge them. */
@NullMarked
package io.rollcall.server.protocol.nacos.push;

import org.jspecify.annotations.NullMarked;
