package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.registry.watch.CallerTable;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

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

    /** Reads the header or parameter {@code app}. Java clients send "unknown" unless {@code project.name} is set. */
    public static CallerTable.@Nullable Claim claim(String app) {
        return app.equals("unknown") ? null : CallerTable.Claim.of(app);
    }

    public CallerTable.Interest interest(InetAddress address, @Nullable Identity identity) {
        return CallerTable.Interest.of(service.namespace(), service.stored().shown(), address, identity, "Nacos");
    }

    /** The approximate heap of this query. */
    public int bytes() {
        return 350 + 2 * (service.stored().text().length() + clusters.length());
    }
}
