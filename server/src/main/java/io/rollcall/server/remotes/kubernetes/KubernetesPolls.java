package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.server.feature.ServerReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the polls of a remote's client. An unchanged reading becomes an empty delta, so the node neither parses nor
 * indexes it. After a change, the client gets no delta, and asks for the full list at once. It also does so every few
 * minutes, which repairs a collision of checksums. Not thread-safe.
 */
public final class KubernetesPolls {
    /** A later request for the full list comes from a new client, and needs a new reading. */
    private static final Duration REUSE = Duration.ofSeconds(1);

    private final Function<ServerAddress, KubernetesReader> newReader;
    private final LongSupplier nanos;
    private final Consumer<String> notes;
    private final Receiver receiver;
    private final Map<ServerAddress, KubernetesReader> readers = new HashMap<>();

    /** Describes the last full list that the client got, from any server. */
    private long listedChecksum = -1;

    private String listedHashCode = "";

    /** The reading that has found a change, until the next request. */
    private KubernetesReader.@Nullable Reading changed;

    private long changedNanos;

    /** Gets each parsed reading before the client does, on the reader's thread. */
    @FunctionalInterface
    public interface Receiver {
        /** Returns the applications to list. */
        List<Application> complete(MappedServices reading);

        /** Whether {@link #complete} would now return less for the same reading. */
        default boolean hasExpiredPods() {
            return false;
        }
    }

    public KubernetesPolls(
            Function<ServerAddress, KubernetesReader> newReader,
            LongSupplier nanos,
            Consumer<String> notes,
            Receiver receiver) {
        this.newReader = newReader;
        this.nanos = nanos;
        this.notes = notes;
        this.receiver = receiver;
    }

    /** Answers a request for a delta or for the full list. Blocks. */
    public RegistryReply answer(ServerAddress server, RegistryRequest request) {
        KubernetesReader.Reading reading = nanos.getAsLong() - changedNanos < REUSE.toNanos() ? changed : null;
        changed = null;
        if (reading == null) {
            try {
                reading = readers.computeIfAbsent(server, newReader).read();
            } catch (ServerReader.RefusedException refused) {
                // Refused has no room for the server's message, which names the account and the missing right.
                return new RegistryReply.Unreachable(String.valueOf(refused.getMessage()));
            }
        }
        return request instanceof RegistryRequest.FetchAll ? fullList(reading) : delta(reading);
    }

    private RegistryReply delta(KubernetesReader.Reading reading) {
        if (reading.checksum() == listedChecksum && !receiver.hasExpiredPods()) {
            return new RegistryReply.Listed(new Applications("1", listedHashCode, List.of()));
        }
        changed = reading;
        changedNanos = nanos.getAsLong();
        return new RegistryReply.Unknown();
    }

    private RegistryReply fullList(KubernetesReader.Reading reading) {
        MappedServices content = reading.content().get();
        notes.accept(content.summary());
        Applications all = new Applications("1", "", receiver.complete(content));
        listedChecksum = reading.checksum();
        listedHashCode = StatusCounts.of(
                        all.instances().map(each -> each.instance().status()))
                .appsHashCode();
        return new RegistryReply.Listed(all);
    }
}
