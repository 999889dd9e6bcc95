package io.rollcall.server.platform.discovery;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the peers that the configured sources name, and notifies a listener when they change. While a source fails, its
 * last good answer stays in use: a DNS outage must not split the cluster.
 *
 * <p>Each source has its own loop, so a look-up that hangs delays no other source. Thread-safe.
 */
public final class Discovery {
    private static final Logger log = LoggerFactory.getLogger(Discovery.class);

    static final Duration BETWEEN_LOOKUPS = Duration.ofSeconds(10);
    static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    /** A source that returns more addresses is treated as misconfigured. */
    static final int MAX_PEERS = 256;

    private final List<PeerSource> sources;
    private final String key;
    private final Lookup lookup;
    private final Supplier<Loop> loops;
    private final Consumer<Set<PeerAddress>> listener;
    private volatile List<SourceState> states;
    private volatile boolean stopped;
    private Set<PeerAddress> announced = Set.of();
    /** Changed contents of files that a second read has not yet confirmed, by index of the source. */
    private final Map<Integer, List<PeerAddress>> unconfirmed = new ConcurrentHashMap<>();

    public Discovery(
            List<PeerSource> sources, Lookup lookup, Supplier<Loop> loops, Consumer<Set<PeerAddress>> listener) {
        this.sources = List.copyOf(sources);
        this.key = lookup.form().key;
        this.lookup = lookup;
        this.loops = loops;
        this.listener = listener;
        this.states = sources.stream()
                .map(source -> source instanceof PeerSource.Fixed fixed
                        ? new SourceState(source.entry(), List.of(fixed.address()), Optional.empty())
                        : new SourceState(source.entry(), List.of(), Optional.of("not looked up yet")))
                .toList();
    }

    /** Notifies the listener of the literal addresses before it returns, then looks up the other sources. */
    public void start() {
        announced = allPeers();
        listener.accept(announced);
        for (int i = 0; i < sources.size(); i++) {
            int number = i;
            if (!(sources.get(i) instanceof PeerSource.Fixed)) {
                Loop loop = loops.get();
                loop.execute(() -> refresh(number, loop));
            }
        }
    }

    public void stop() {
        stopped = true;
    }

    public List<SourceState> states() {
        return states;
    }

    /** Returns the entries that name no peer, each with the reason. */
    public Map<String, String> withoutPeers() {
        Map<String, String> missing = new TreeMap<>();
        for (SourceState state : states) {
            if (state.peers().isEmpty()) {
                missing.put(state.entry(), state.failure().orElse("it names nobody"));
            }
        }
        return missing;
    }

    private void refresh(int number, Loop loop) {
        if (stopped) {
            return;
        }
        PeerSource source = sources.get(number);
        SourceState before = states.get(number);
        try {
            update(number, lookUp(number, before));
        } finally {
            loop.after(
                    source instanceof PeerSource.Listed ? BETWEEN_READS : BETWEEN_LOOKUPS, () -> refresh(number, loop));
        }
    }

    private SourceState lookUp(int number, SourceState before) {
        PeerSource source = sources.get(number);
        try {
            List<PeerAddress> found = lookup.peers(source);
            if (mayBeHalfWritten(number, found, before)) {
                return before;
            }
            if (before.failure().isPresent() && found.equals(before.peers())) {
                log.info("{}: {} names {} again", key, source.entry(), found);
            }
            return new SourceState(source.entry(), found, Optional.empty());
        } catch (IOException failed) {
            String why = String.valueOf(failed.getMessage());
            // Log each reason once: a DNS that is down all night must not fill the log.
            if (!before.failure().equals(Optional.of(why))) {
                String kept = before.peers().isEmpty()
                        ? "no peer is known from it"
                        : "its last good response stands: " + before.peers();
                log.warn("{}: {} gives nothing: {}; {}", key, source.entry(), why, kept);
            }
            return new SourceState(source.entry(), before.peers(), Optional.of(why));
        }
    }

    /** Accepts a changed file only after two equal reads: the first read may have seen a half-written file. */
    private boolean mayBeHalfWritten(int number, List<PeerAddress> found, SourceState before) {
        boolean changed = !before.peers().isEmpty() && !found.equals(before.peers());
        return sources.get(number) instanceof PeerSource.Listed
                && changed
                && !found.equals(unconfirmed.put(number, found));
    }

    private synchronized void update(int number, SourceState state) {
        List<SourceState> changed = new ArrayList<>(states);
        changed.set(number, state);
        states = List.copyOf(changed);
        Set<PeerAddress> now = allPeers();
        if (!now.equals(announced)) {
            log.info("{}: now {}, before {}", key, now, announced);
            announced = now;
            listener.accept(now);
        }
    }

    private Set<PeerAddress> allPeers() {
        Set<PeerAddress> peers = new TreeSet<>();
        states.forEach(state -> peers.addAll(state.peers()));
        return peers;
    }
}
