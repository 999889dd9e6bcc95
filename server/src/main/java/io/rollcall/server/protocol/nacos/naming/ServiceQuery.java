package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.server.protocol.nacos.naming.NacosException.Code;

/**
 * A request for the instances of a service. The answer repeats its spelling, because clients derive the key of their
 * cache from the answer.
 *
 * @param clusters separated by commas; empty for all
 * @param groupInName whether the answer names the service {@code GROUP@@name}, as HTTP clients expect
 */
public record ServiceQuery(Service service, String clusters, boolean healthyOnly, boolean groupInName) {
    private static final int LONGEST_CLUSTERS = 1_000;

    public ServiceQuery {
        if (clusters.length() > LONGEST_CLUSTERS) {
            throw new NacosException(Code.INVALID, "clusters has more than " + LONGEST_CLUSTERS + " characters");
        }
    }

    /** The approximate heap of this query. */
    public int bytes() {
        return 350 + 2 * (service.stored().length() + clusters.length());
    }
}
