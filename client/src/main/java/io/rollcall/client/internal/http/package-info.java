/** The transport of the client: the Eureka protocol and watches over HTTP. */
@NullMarked
package io.rollcall.client.internal.http;

import org.jspecify.annotations.NullMarked;
