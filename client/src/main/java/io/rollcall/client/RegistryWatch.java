package io.rollcall.client;

import io.rollcall.client.internal.Callbacks;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.servers.OpenWatch;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;

/**
 * Applies the signals of one stream to a {@link WatchedState}. The watch is <i>live</i> once it has caught up with the
 * server. Only a live watch changes what look-ups find. Confined to the loop.
 */
final class RegistryWatch {

    /** Receives the events of a watch. */
    interface Owner {
        void opened();

        void becameLive(RegistryWatch watch);

        void standingChanged(RegistryWatch watch);

        void refused(RegistryWatch watch, WatchSignal.Refused refusal);

        void failed(RegistryWatch watch, String why);
    }

    final OpenWatch stream;
    final WatchedState state;

    private final Loop loop;
    private final EventCounter events;
    private final Callbacks callbacks;
    private final Owner owner;
    private boolean live;

    /** Takes over the signals of the stream. */
    RegistryWatch(
            OpenWatch stream, WatchedState state, Loop loop, EventCounter events, Callbacks callbacks, Owner owner) {
        this.stream = stream;
        this.state = state;
        this.loop = loop;
        this.events = events;
        this.callbacks = callbacks;
        this.owner = owner;
        stream.handOver((from, signal) -> handle(signal));
    }

    ServerAddress server() {
        return stream.server();
    }

    void handle(WatchSignal signal) {
        if (signal instanceof WatchSignal.Opened) {
            events.watches.increment();
            if (state.isKnown()) {
                events.resumedWatches.increment();
            }
            owner.opened();
        } else if (signal instanceof WatchSignal.Snapshot part) {
            if (state.add(part, live, loop.nanos())) {
                events.watchedSnapshots.increment();
                goLive();
            }
        } else if (signal instanceof WatchSignal.Overview overview) {
            state.add(overview);
        } else if (signal instanceof WatchSignal.Changes changes) {
            add(changes);
        } else if (signal instanceof WatchSignal.Beat) {
            state.applyPending(live, loop.nanos());
        } else if (signal instanceof WatchSignal.StandingChanged changed) {
            state.serverIs(changed.standing());
            if (live) {
                state.applyPending(true, loop.nanos());
                owner.standingChanged(this);
            }
        } else if (signal instanceof WatchSignal.ConfirmationWanted wanted) {
            if (live) {
                applyLastChanges();
                callbacks.confirm(wanted.confirm());
            }
        } else if (signal instanceof WatchSignal.Bye bye) {
            owner.failed(this, "the server ends it: " + bye.why());
        } else if (signal instanceof WatchSignal.Refused refusal) {
            owner.refused(this, refusal);
        } else if (signal instanceof WatchSignal.Unreadable unreadable) {
            events.unreadableAnswers.increment();
            // Discard the state, because a stream that resumes from its token might repeat the unreadable data.
            applyLastChanges();
            state.discard();
            owner.failed(this, unreadable.reason());
        } else if (signal instanceof WatchSignal.Broken broken) {
            owner.failed(this, broken.reason());
        }
    }

    private void add(WatchSignal.Changes changes) {
        if (!state.acceptsChanges()) {
            owner.failed(this, "the server sent changes without a snapshot");
            return;
        }
        events.watchedChanges.increment();
        if (!state.hasPending()) {
            // This task runs after all queued signals, so changes in quick succession create only one new directory.
            loop.execute(() -> {
                if (!stream.isClosed()) {
                    state.applyPending(live, loop.nanos());
                }
            });
        }
        if (state.add(changes)) {
            goLive();
        }
    }

    private void goLive() {
        if (!live) {
            live = true;
            stream.snapshotComplete();
            owner.becameLive(this);
        }
    }

    void applyLastChanges() {
        if (state.hasPending()) {
            state.applyPending(live, loop.nanos());
        }
    }

    void close() {
        state.endStream();
        stream.close();
    }
}
