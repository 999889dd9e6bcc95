package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Protocol;
import java.util.function.Supplier;

/**
 * A group of servers that is compared with another one, and the writes that it gets.
 *
 * @param flag its name on the command line
 */
record Contender(String flag, String name, Group group, Protocol protocol, Supplier<LoadRequest> requests) {
    /** The instances that each side stores. */
    static final Fleet FLEET = new Fleet(30, 100);

    static Contender rollcall(RollcallGroup group) {
        return rollcall("rollcall", "Rollcall", group);
    }

    /** Another build of Rollcall. */
    static Contender before(RollcallGroup group) {
        return rollcall("before", "Rollcall before", group);
    }

    private static Contender rollcall(String flag, String name, RollcallGroup group) {
        return new Contender(flag, name, group, Protocol.HTTP, Workload.persistent(FLEET.all(), Fleet.DIRTY));
    }

    /** etcd's own protocol. */
    static Contender grpc(EtcdGroup etcd) {
        return new Contender("grpc", "etcd, gRPC", etcd, Protocol.GRPC, Workload.calls(FLEET));
    }

    /** etcd's HTTP interface. */
    static Contender gateway(EtcdGroup etcd) {
        return new Contender("gateway", "etcd, gateway", etcd, Protocol.HTTP, Workload.gateway(FLEET));
    }
}
