/** Reads the Services and EndpointSlices of Kubernetes as instances. */
@NullMarked
package io.rollcall.server.remotes.kubernetes;

import org.jspecify.annotations.NullMarked;
