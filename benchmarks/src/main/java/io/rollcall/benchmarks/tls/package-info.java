/** New TLS connections, and fleets that open them all at once. */
@NullMarked
package io.rollcall.benchmarks.tls;

import org.jspecify.annotations.NullMarked;
