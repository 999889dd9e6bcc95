package io.rollcall.server.cli.export;

import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the wanted ephemeral copies at Nacos across failed connections. Not thread-safe.
 *
 * <p>Nacos may still apply a request whose answer is missing, even after a later request. So a connection gets no more
 * requests after a failure. It stays open until the next connection has all copies, because Nacos may only be slow.
 */
final class NacosCopies implements AutoCloseable {
    static final Duration RECONNECT = Duration.ofSeconds(1);
    private static final Duration PING = Duration.ofSeconds(3);

    private final IntFunction<CopyConnection> connections;
    private final LongSupplier nanos;

    private Map<ServiceName, List<NacosInstance>> wanted;
    private @Nullable ConnectionCopies current;
    private @Nullable CopyConnection previous;
    private Set<ServiceName> previousServices = Set.of();
    private int attempts;

    /** The start of the wait for the next ping or connection. */
    private long waitStartNanos;

    private String failure = "";

    /**
     * Opens the first connection, or throws {@link CommandFailedException}.
     *
     * @param connections gets the number of the attempt, so that it can begin at another server each time
     */
    NacosCopies(
            IntFunction<CopyConnection> connections, Map<ServiceName, List<NacosInstance>> wanted, LongSupplier nanos) {
        this.connections = connections;
        this.wanted = wanted;
        this.nanos = nanos;
        connect();
    }

    private void connect() {
        current = new ConnectionCopies(connections.apply(attempts++), wanted, nanos);
        current.check(previousServices);
        waitStartNanos = nanos.getAsLong();
    }

    void want(Map<ServiceName, List<NacosInstance>> copies) {
        wanted = copies;
        if (current != null) {
            current.want(copies);
        }
    }

    /** Does a short piece of work. Returns false if nothing was due. */
    boolean work() {
        try {
            if (previous != null) {
                previous.answerServer();
            }
            if (current == null && hasWaited(RECONNECT)) {
                connect();
            }
            return current != null && workOn(current);
        } catch (CommandFailedException failed) {
            retire(failed.getMessage());
        } catch (ServerReader.RefusedException refused) {
            retire(NacosTarget.explain("Nacos", refused));
        } catch (MalformedDocumentException broken) {
            retire("a response of Nacos cannot be read: " + broken.getMessage());
        }
        return false;
    }

    private boolean workOn(ConnectionCopies copies) {
        if (!copies.connection().answerServer()) {
            throw new CommandFailedException("Nacos has ended the connection, or has asked for a new one");
        }
        boolean wasDue = copies.compareDue();
        if (hasWaited(PING)) {
            copies.connection().ping().run();
            waitStartNanos = nanos.getAsLong();
        }
        if (previous != null && copies.isFilled()) {
            previous.close();
            previous = null;
        }
        return wasDue;
    }

    private boolean hasWaited(Duration time) {
        return nanos.getAsLong() - waitStartNanos >= time.toNanos();
    }

    private void retire(String cause) {
        failure = cause;
        waitStartNanos = nanos.getAsLong();
        if (current == null) {
            return;
        }
        previousServices = current.serviceNames();
        if (previous == null) {
            previous = current.connection();
        } else {
            // Keep the previous connection instead, because this one never registered all copies.
            current.connection().close();
        }
        current = null;
    }

    ExportStatus.Target status() {
        int instances = wanted.values().stream().mapToInt(List::size).sum();
        return current == null
                ? new ExportStatus.Target(instances, wanted.size(), 0, 0, false, List.of(failure))
                : new ExportStatus.Target(
                        instances,
                        wanted.size(),
                        current.sum(ServiceCopies::registered),
                        current.sum(ServiceCopies::replaced),
                        true,
                        current.problems());
    }

    @Override
    public void close() {
        Optional.ofNullable(previous).ifPresent(CopyConnection::close);
        Optional.ofNullable(current).ifPresent(copies -> copies.connection().close());
    }
}
