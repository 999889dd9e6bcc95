package io.rollcall.replication.sim;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Machines that know each other, and the network between their nodes. */
public final class Cluster {
    private final Kernel kernel;
    private final SimSettings settings;
    private final Wires wires;
    private final List<Machine> machines = new ArrayList<>();
    private final TreeMap<PeerAddress, Machine> addresses = new TreeMap<>();

    private Consumer<NodeLife> whenEnded = life -> {};
    private long lastSettledAt;

    /** The way in which requests travel between nodes. */
    @FunctionalInterface
    public interface Wires {
        PeerTransport transport(Cluster cluster, NodeLife sender);
    }

    public Cluster(Kernel kernel, SimSettings settings, Wires wires) {
        this.kernel = kernel;
        this.settings = settings;
        this.wires = wires;
    }

    /** Adds a machine without a running node. The node's name is its address. */
    public Machine add(String name, Chance chance) {
        return add(name, new PeerAddress(name), chance);
    }

    public Machine add(String name, PeerAddress address, Chance chance) {
        Machine machine = new Machine(kernel, chance, name, address, machines.size());
        machines.add(machine);
        addresses.put(machine.address(), machine);
        return machine;
    }

    /** Adds another address that leads to a machine. */
    public void alias(PeerAddress address, Machine machine) {
        addresses.put(address, machine);
    }

    public Kernel kernel() {
        return kernel;
    }

    public SimSettings settings() {
        return settings;
    }

    public List<Machine> machines() {
        return machines;
    }

    /** Returns the machine with this address, or null. */
    public @Nullable Machine at(PeerAddress address) {
        return addresses.get(address);
    }

    /** Sets the listener for nodes that crash. */
    public void onEnd(Consumer<NodeLife> listener) {
        whenEnded = listener;
    }

    void settled() {
        lastSettledAt = kernel.now();
    }

    /** The time since a node with a disk last began to answer reads. */
    public Duration sinceLastSettled() {
        return Duration.ofNanos(kernel.now() - lastSettledAt);
    }

    void ended(NodeLife life) {
        whenEnded.accept(life);
    }

    PeerTransport transport(NodeLife sender) {
        return wires.transport(this, sender);
    }

    /** Gives every running node the present addresses. */
    public void announceAddresses() {
        machines.stream()
                .filter(machine -> machine.life() != null)
                .forEach(machine -> machine.running().peers(peersOf(machine)));
    }

    /**
     * All addresses; for half of the machines including their own, because operators often give all nodes the same
     * list.
     */
    public Set<PeerAddress> peersOf(Machine machine) {
        Set<PeerAddress> peers = new LinkedHashSet<>(addresses.keySet());
        if (machine.number() % 2 == 0) {
            peers.remove(machine.address());
        }
        return peers;
    }
}
