/** Compares the DNS server of a node with dnsmasq, under the load of dnsperf. */
@NullMarked
package io.rollcall.benchmarks.dns;

import org.jspecify.annotations.NullMarked;
