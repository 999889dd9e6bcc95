package io.rollcall.client.internal.servers;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.directory.Outline;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.RegisteredInstance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads some names once from one server. It prefers to open a stream and take its snapshot. A poll would make the node
 * count this client as a poller, and drains would then wait for its next poll. Confined to the loop.
 */
final class SingleRead {

    final ServerAddress server;
    final RegistryRequest.FetchSome request;

    private final RegistryTransport transport;
    private final Supervisor loop;
    private final BiConsumer<SingleRead, Answer> whenAnswered;
    private final List<RegisteredInstance> instances = new ArrayList<>();
    private Outline outline = Outline.EMPTY;
    private @Nullable OpenWatch stream;

    SingleRead(
            ServerAddress server,
            Interest names,
            RegistryTransport transport,
            Supervisor loop,
            BiConsumer<SingleRead, Answer> whenAnswered) {
        this.server = server;
        this.request = new RegistryRequest.FetchSome(names);
        this.transport = transport;
        this.loop = loop;
        this.whenAnswered = whenAnswered;
    }

    void poll() {
        transport.exchange(server, request, loop.callback(answer -> whenAnswered.accept(this, answer)));
    }

    /** Requests the names as a stream. If the server refuses the stream, this read falls back to a poll. */
    void openStream(Duration snapshotLimit) {
        stream = new OpenWatch(server, loop, snapshotLimit, (from, signal) -> handle(signal));
        stream.connect(transport, request.interest(), null);
    }

    private void handle(WatchSignal signal) {
        if (signal instanceof WatchSignal.Overview overview) {
            outline = outline.after(overview);
        } else if (signal instanceof WatchSignal.Snapshot part) {
            instances.addAll(part.instances());
            if (part.complete()) {
                var overview = new WatchSignal.Overview(outline.size(), true, List.copyOf(outline.names()), List.of());
                end(new RegistryReply.Selected(instances, overview));
            }
        } else if (signal instanceof WatchSignal.Refused) {
            close();
            poll();
        } else if (signal instanceof WatchSignal.Unreadable unreadable) {
            end(new RegistryReply.Unreadable(unreadable.reason()));
        } else if (signal instanceof WatchSignal.Broken broken) {
            end(new RegistryReply.Unreachable(broken.reason()));
        }
    }

    private void end(RegistryReply reply) {
        close();
        whenAnswered.accept(this, new Answer(reply, ""));
    }

    /** Closes the stream, if there is one. A poll is not cancelled, so its answer may still arrive. */
    void close() {
        if (stream != null) {
            stream.close();
        }
    }
}
