/** Service discovery for grpc-java. {@link io.rollcall.grpc.RollcallNameResolverProvider} is the entry point. */
@NullMarked
package io.rollcall.grpc;

import org.jspecify.annotations.NullMarked;
