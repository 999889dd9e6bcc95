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
 * @param avoidsEmpty whether the client would discard an empty list
 */
public record ServiceQuery(
        Service service, String clusters, boolean healthyOnly, boolean groupInName, boolean avoidsEmpty) {
    private static final int LONGEST_CLUSTERS = 1_000;

    public ServiceQuery {
        if (clusters.length() > LONGEST_CLUSTERS) {
            throw new NacosException(Code.INVALID, "clusters has more than " + LONGEST_CLUSTERS + " characters");
        }
    }

    public ServiceQuery(Service service, String clusters, boolean healthyOnly, boolean groupInName) {
        this(service, clusters, healthyOnly, groupInName, false);
    }

    public ServiceQuery by(ClientKind client) {
        return new ServiceQuery(
                service, clusters, healthyOnly, groupInName, client.has(ClientKind.Trait.DISCARDS_EMPTY_LISTS));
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
