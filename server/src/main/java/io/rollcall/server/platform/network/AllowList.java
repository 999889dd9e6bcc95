package io.rollcall.server.platform.network;

import io.rollcall.client.wire.Excerpt;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The targets that health checks may dial. Checks never connect to anything else, whatever an entry contains.
 * Immutable.
 *
 * <ul>
 *   <li>{@code loopback}: loopback addresses, for entries that were registered from loopback. Other callers could
 *       otherwise probe ports that are private to this machine.
 *   <li>{@code registrar}: the address that registered the entry, except for {@link SpecialAddresses}.
 *   <li>{@code operator}: each address except {@link SpecialAddresses}, for entries that an operator has stored.
 *   <li>an address or a range: for entries registered from anywhere.
 * </ul>
 *
 * <p>Each can be limited to a port or a range of ports.
 */
public record AllowList(List<Entry> entries) {
    public static final String FORMS =
            "loopback, registrar, operator, 10.0.0.0/8, 10.0.0.0/8:8000-9000, fd00::/8 or [fd00::]/8:443, separated by commas";

    private static final int MAX_ENTRIES = 256;

    /** @param range null for a word such as {@code registrar} */
    record Entry(String word, @Nullable AddressRange range, PortRange ports) {
        boolean permits(
                InetAddress address, @Nullable InetAddress registrar, Optional<SpecialAddresses.Special> special) {
            if (range != null) {
                return range.contains(address)
                        && (special.isEmpty() || range.isWithin(special.get().block()));
            }
            return word.equals("loopback")
                    ? address.isLoopbackAddress() && registrar != null && registrar.isLoopbackAddress()
                    : word.equals("registrar") && special.isEmpty() && address.equals(registrar);
        }

        @Override
        public String toString() {
            if (range == null) {
                return word + ports;
            }
            boolean bracketed = range.network() instanceof Inet6Address && !ports.equals(PortRange.ALL);
            return (bracketed ? ("[" + range).replaceFirst("(/|$)", "]$1") : range.toString()) + ports;
        }
    }

    /** Parses the value of {@code health.allow}; a blank value permits nothing. */
    public static AllowList parse(String text) {
        List<Entry> entries = new ArrayList<>();
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            if (part.isBlank()) {
                throw new IllegalArgumentException("an entry is empty: there is a comma too many");
            }
            if (entries.size() == MAX_ENTRIES) {
                throw new IllegalArgumentException("there are more than " + MAX_ENTRIES + " entries");
            }
            try {
                entries.add(entry(part.strip()));
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException(
                        "'" + Excerpt.of(part.strip(), 80) + "' " + wrong.getMessage(), wrong);
            }
        }
        return new AllowList(List.copyOf(entries));
    }

    private static Entry entry(String text) {
        // The ports follow the last colon that is not part of an address.
        int end = Math.max(text.indexOf(']'), text.indexOf('/'));
        int colon = end >= 0 || text.indexOf(':') == text.lastIndexOf(':') ? text.indexOf(':', Math.max(end, 0)) : -1;
        String where = colon < 0 ? text : text.substring(0, colon);
        PortRange ports = colon < 0 ? PortRange.ALL : PortRange.parse(text.substring(colon + 1));
        String word = where.toLowerCase(Locale.ROOT);
        return List.of("loopback", "registrar", "operator").contains(word)
                ? new Entry(word, null, ports)
                : new Entry(where, AddressRange.parse(unbracketed(where)), ports);
    }

    private static String unbracketed(String text) {
        int end = text.indexOf(']');
        boolean six = text.startsWith("[") && end > 0 && text.substring(1, end).indexOf(':') >= 0;
        return six ? text.substring(1, end) + text.substring(end + 1) : text;
    }

    /** Returns why a target is not permitted; empty if it is. The registrar is null if unknown. */
    public Optional<String> refusal(InetAddress target, int port, @Nullable InetAddress registrar) {
        InetAddress address = IpLiteral.plain(target);
        InetAddress from = registrar == null ? null : IpLiteral.plain(registrar);
        Optional<SpecialAddresses.Special> special = SpecialAddresses.of(address);
        for (Entry entry : entries) {
            if (entry.ports().contains(port) && entry.permits(address, from, special)) {
                return Optional.empty();
            }
        }
        String why = special.isPresent()
                ? " " + special.get().words() + ", and nothing in health.allow (" + this + ") permits exactly that"
                : " is not in health.allow (" + this + ")";
        String who = from == null ? "from an unknown address" : "from " + from.getHostAddress();
        return Optional.of(IpLiteral.withPort(address, port) + why + "; the entry was registered " + who);
    }

    /** Whether the word {@code operator} permits a target. */
    public boolean permitsForOperator(InetAddress target, int port) {
        return SpecialAddresses.of(IpLiteral.plain(target)).isEmpty()
                && entries.stream()
                        .anyMatch(entry ->
                                entry.word().equals("operator") && entry.ports().contains(port));
    }

    /** The same text for every order of the same entries. */
    public String sorted() {
        return entries.stream().map(Entry::toString).distinct().sorted().collect(Collectors.joining(", "));
    }

    /**
     * Returns the entry that permits exactly one target. Empty for a special address, because a node must not advise
     * its operator to open its own loopback or a cloud's metadata service to other machines. A loopback target that was
     * registered from loopback gets the word {@code loopback}.
     */
    public static Optional<String> entryFor(InetAddress target, int port, @Nullable InetAddress registrar) {
        InetAddress address = IpLiteral.plain(target);
        if (address.isLoopbackAddress()
                && registrar != null
                && IpLiteral.plain(registrar).isLoopbackAddress()) {
            return Optional.of("loopback");
        }
        return SpecialAddresses.of(address).isEmpty()
                ? Optional.of(IpLiteral.withPort(address, port))
                : Optional.empty();
    }

    /** Returns the line of a configuration file that permits these entries too. */
    public String lineWith(Collection<String> more) {
        String value = Stream.concat(entries.stream().map(Entry::toString), more.stream())
                .collect(Collectors.joining(", "));
        // YAML would read a bracket at the start as a list.
        return "health.allow: " + (value.startsWith("[") ? '"' + value + '"' : value);
    }

    @Override
    public String toString() {
        return entries.isEmpty()
                ? "nothing"
                : entries.stream().map(Entry::toString).collect(Collectors.joining(", "));
    }
}
