package io.rollcall.server.protocol.nacos.config;

import io.rollcall.server.cluster.ConfigClient;
import java.net.InetAddress;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides the answer to a read of configuration, by HTTP or gRPC, and notes who asks. Thread-safe. */
public final class NoConfig {
    private static final Logger log = LoggerFactory.getLogger(NoConfig.class);

    /** Clients show this text in their log or exception. */
    public static final String WHY =
            "Rollcall serves only the naming service of Nacos; for configuration, keep a Nacos server and set"
                    + " spring.cloud.nacos.config.server-addr to it. To start without configuration, make the import"
                    + " optional:nacos:, or set nacos.refuse-config-reads: false at the nodes";

    /** An answer to a read, with the codes that clients act on. */
    public enum Read {
        /** The only error that the Java client passes on to the application. */
        REFUSED(403, 403),
        /** Dubbo does not start if its first read is refused. */
        NOT_FOUND(300, 404),
        /** A gRPC client uses its local snapshot, or else goes on without the configuration. */
        UNSUPPORTED(302, 404);

        /** The {@code errorCode} of a gRPC answer. */
        public final int grpc;

        public final int httpStatus;

        Read(int grpc, int httpStatus) {
            this.grpc = grpc;
            this.httpStatus = httpStatus;
        }
    }

    private final boolean refusesReads;
    private final ConfigClients clients;

    public NoConfig(boolean refusesReads, LongSupplier nanos) {
        this.refusesReads = refusesReads;
        clients = new ConfigClients(nanos);
    }

    public Read read(InetAddress client, ConfigName name) {
        note(client, Stream.of(name));
        if (!refusesReads) {
            return Read.UNSUPPORTED;
        }
        return name.isOfDubbo() ? Read.NOT_FOUND : Read.REFUSED;
    }

    /** Notes a client that writes or listens to these configurations. Reads only the first few names. */
    public void note(InetAddress client, Stream<ConfigName> names) {
        names.limit(ConfigClients.MOST_OF_ONE_ADDRESS)
                .filter(name -> !name.dataId().isEmpty())
                .forEach(name -> clients.saw(client, name).ifPresent(NoConfig::warn));
    }

    private static void warn(ConfigClient client) {
        log.warn(
                "The Nacos client at {} asks for configuration, which Rollcall does not store. {}",
                client.label(),
                client.advice());
    }

    /** The clients of the last hour, the latest last. */
    public List<ConfigClient> clients() {
        return clients.list();
    }
}
