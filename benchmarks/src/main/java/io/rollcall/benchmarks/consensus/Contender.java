package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Protocol;
import java.util.function.Supplier;

/** A group of servers that is compared with another one, and the writes that it gets. */
record Contender(String name, Group group, Protocol protocol, Supplier<LoadRequest> requests) {
    /** The instances that each side stores. */
    static final Fleet FLEET = new Fleet(30, 100);
}
