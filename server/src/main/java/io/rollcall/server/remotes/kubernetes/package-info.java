/** Reads the Services and EndpointSlices of a Kubernetes namespace as instances. */
@NullMarked
package io.rollcall.server.remotes.kubernetes;

import org.jspecify.annotations.NullMarked;
