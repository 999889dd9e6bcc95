package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.registry.history.RegistrationSource;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET addresses}: what one node knows of addresses that callers may not reach.
 *
 * @param now by the clock that gave the sources their times
 * @param allow the setting {@code addresses.allow} in its normal form; null for a caller that is limited to some namespaces
 * @param unmatched the patterns of that setting that match no namespace with instances
 * @param outside the first of the {@code outsideCount} listed instances that the setting does not permit
 * @param notable the newest instances with a local address from another machine, or with two addresses
 * @param withheld how many of these the caller may not see, because only operators see sources
 */
public record AddressesDocument(
        @JsonProperty(required = true) String node,
        @JsonProperty(required = true) String now,
        @Nullable String allow,
        List<String> unmatched,
        List<Listed> outside,
        int outsideCount,
        List<Listed> notable,
        int withheld) {
    /** A listed instance, with the sources that this node knows. */
    public record Listed(
            String namespace, String app, String id, String hostName, String ipAddr, List<Source> sources) {}

    /**
     * A sender of registrations, and the address that it has stated.
     *
     * @param from the remote address of its connection, which may be that of a proxy
     * @param lastAt its last registration, or its last renewal after another registration had replaced that one
     */
    public record Source(String from, String hostName, String ipAddr, String firstAt, String lastAt) {
        /** Longer hosts are not valid in DNS. */
        private static final int MAX_HOST_LENGTH = 255;

        public static Source of(RegistrationSource source) {
            return new Source(
                    source.from().getHostAddress(),
                    host(source.hostName()),
                    host(source.ipAddr()),
                    Instant.ofEpochMilli(source.firstMillis()).toString(),
                    Instant.ofEpochMilli(source.lastMillis()).toString());
        }

        /** Shortens a registered host, whose length only the size of a request limits. */
        public static String host(String registered) {
            return Excerpt.of(registered, MAX_HOST_LENGTH);
        }

        public Instant first() {
            return Instant.parse(firstAt);
        }

        public Instant last() {
            return Instant.parse(lastAt);
        }
    }
}
