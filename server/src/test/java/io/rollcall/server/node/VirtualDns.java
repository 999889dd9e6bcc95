package io.rollcall.server.node;

import io.rollcall.client.internal.net.KnownHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The name server of one {@link VirtualNode}, and what the current run of that node has learned from it. Thread-safe.
 */
public final class VirtualDns {
    public enum State {
        ANSWERS,
        FAILS,
        HANGS
    }

    private final VirtualTime time;
    private final List<Runnable> hanging = new ArrayList<>();
    private State state = State.ANSWERS;
    private KnownHosts hosts;

    VirtualDns(VirtualTime time) {
        this.time = time;
        hosts = newHosts();
    }

    private KnownHosts newHosts() {
        return new KnownHosts(this::resolve, this::lookUp, time::nanos);
    }

    synchronized void forgetAddresses() {
        hosts = newHosts();
    }

    synchronized void set(State newState) {
        state = newState;
        List<Runnable> waiting = List.copyOf(hanging);
        hanging.clear();
        waiting.forEach(this::lookUp);
    }

    synchronized boolean hangs() {
        return state == State.HANGS;
    }

    synchronized boolean hasAddressOf(VirtualNode peer) {
        try {
            return !hosts.addresses(peer.name + ".test", Duration.ZERO).isEmpty();
        } catch (IOException unknown) {
            return false;
        }
    }

    private void lookUp(Runnable lookup) {
        if (hangs()) {
            hanging.add(lookup);
        } else {
            lookup.run();
        }
    }

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        if (state == State.FAILS) {
            throw new UnknownHostException(host);
        }
        return List.of(InetAddress.getLoopbackAddress());
    }
}
