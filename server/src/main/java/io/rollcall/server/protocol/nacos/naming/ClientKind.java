package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.model.LeaseTerms;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The behaviours and times of each Nacos client. The sources are in docs/internals/nacos.md. */
public enum ClientKind {
    JAVA("Nacos-Java-Client", 5, 30, Trait.OBEYS_MOVES),
    /** It repeats its requests at once, but may first wait 3 s for each node that hangs or is not ready. */
    GO("Nacos-Go-Client", 15, 30, Trait.DISCARDS_EMPTY_LISTS, Trait.DISCARDS_OLDER_LISTS, Trait.RARELY_RETRIES),
    /** It notices a failed connection within 13 s. All versions 2.x send the same number, so versions do not count. */
    PYTHON(
            "Nacos-Python-Client",
            45,
            60,
            Trait.DISCARDS_EMPTY_LISTS,
            Trait.DISCARDS_OLDER_LISTS,
            Trait.RARELY_RETRIES,
            Trait.REPEATS_LATE,
            Trait.LOGS_IN_ON_DEMAND),
    /** It has no gRPC, and calls itself an early Java client. */
    NODE_JS("Nacos-Java-Client:v1.0.0", 5, 30, Trait.DISCARDS_EMPTY_LISTS),
    OTHER("", 5, 30);

    /** A behaviour to which the node adapts. */
    public enum Trait {
        /** It connects to another node when its node asks for that. */
        OBEYS_MOVES,
        /** By default, it acknowledges an empty list, and keeps calling the instances of the previous one. */
        DISCARDS_EMPTY_LISTS,
        /** It acknowledges and discards a list whose time is not later than that of its last one, from any node. */
        DISCARDS_OLDER_LISTS,
        /** It repeats a refused subscription late: Python after 30 s, and Go before 2.2.7 on its next connection. */
        RARELY_RETRIES,
        /** After a reconnection, it repeats its registrations and subscriptions only on a timer of 30 s. */
        REPEATS_LATE,
        /** It renews its token only before a request, and waits for its first address even if that node hangs. */
        LOGS_IN_ON_DEMAND
    }

    private final String prefix;
    private final int reconnectSeconds;
    private final int leaseSeconds;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Trait> traits;

    ClientKind(String prefix, int reconnectSeconds, int leaseSeconds, Trait... traits) {
        this.prefix = prefix;
        this.reconnectSeconds = reconnectSeconds;
        this.leaseSeconds = leaseSeconds;
        this.traits = Set.of(traits);
    }

    /** Finds the client by the {@code clientVersion} in the set-up of its gRPC connection. */
    public static ClientKind of(String clientVersion) {
        return Stream.of(values())
                .filter(kind -> clientVersion.startsWith(kind.prefix))
                .findFirst()
                .orElseThrow();
    }

    /** Finds the sender of a login. The Python client sends only the default header of aiohttp. */
    public static ClientKind ofLogin(@Nullable String userAgent) {
        return userAgent != null && userAgent.contains(" aiohttp/") ? PYTHON : OTHER;
    }

    /** Finds the sender of an HTTP read. Of the clients 1.x, the one for Go behaves like its successor. */
    public static ClientKind ofPoll(@Nullable String userAgent) {
        if (NODE_JS.prefix.equals(userAgent)) {
            return NODE_JS;
        }
        return userAgent != null && userAgent.startsWith(GO.prefix) ? GO : OTHER;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** The time from the end of a connection until a running client has repeated its requests. */
    public Duration reconnectTime() {
        return Duration.ofSeconds(reconnectSeconds);
    }

    /** Long enough for the client to notice that its node is gone, and to register at another one. */
    public LeaseTerms lease() {
        return new LeaseTerms(10, leaseSeconds);
    }
}
