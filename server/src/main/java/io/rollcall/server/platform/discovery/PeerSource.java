package io.rollcall.server.platform.discovery;

import io.rollcall.replication.peer.PeerAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** One entry of the key {@code peers} or {@code eureka-peers}: an address, a DNS name, or a file. */
public sealed interface PeerSource {
    /** The entry as written in the configuration, without credentials. */
    String entry();

    /** Returns the text that nodes compare. It omits logins and the path of a file. */
    default String sharedForm() {
        return this instanceof Listed ? "file:" : entry();
    }

    record Fixed(PeerAddress address) implements PeerSource {
        @Override
        public String entry() {
            return address.address();
        }
    }

    /** A literal address whose host name contains an underscore, so that it must be resolved before Java can use it. */
    record Underscored(UnderscoredUrl url) implements PeerSource {
        @Override
        public String entry() {
            return url.toString();
        }
    }

    /** Each address (A and AAAA) of a host name is a peer that listens on this port. */
    record Name(String host, int port) implements PeerSource {
        @Override
        public String entry() {
            return "dns:" + host + ":" + port;
        }
    }

    /** Each SRV target of a service name is a peer. Priorities and weights are ignored. */
    record Service(String name) implements PeerSource {
        @Override
        public String entry() {
            return "srv:" + name;
        }
    }

    record Listed(Path file) implements PeerSource {
        @Override
        public String entry() {
            return "file:" + file;
        }
    }

    /** Parses the value of the key. The message of an exception names the wrong entry. */
    static List<PeerSource> parse(String text, AddressForm form) {
        List<PeerSource> sources = new ArrayList<>();
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            sources.add(one(part.strip(), form));
        }
        return List.copyOf(sources);
    }

    private static PeerSource one(String entry, AddressForm form) {
        if (entry.isEmpty()) {
            throw new IllegalArgumentException("an entry is empty: there is a comma too many");
        }
        int colon = entry.indexOf(':');
        String rest = entry.substring(colon + 1);
        return switch (colon < 0 ? "" : entry.substring(0, colon).toLowerCase(Locale.ROOT)) {
            case "http", "https" -> address(entry, form);
            case "dns" -> name(entry, rest);
            case "srv" -> {
                if (!rest.matches("_[A-Za-z0-9-]+\\._(tcp|udp)(\\.[A-Za-z0-9_-]+)+\\.?")) {
                    throw AddressForm.wrong(entry, "is no name of a service, such as srv:_rollcall._tcp.example.org");
                }
                yield new Service(rest);
            }
            case "file" -> listed(entry, rest);
            default -> throw AddressForm.wrong(entry, "begins with none of http://, https://, dns:, srv: and file:");
        };
    }

    private static PeerSource address(String entry, AddressForm form) {
        Optional<UnderscoredUrl> underscored = UnderscoredUrl.of(entry);
        if (underscored.isEmpty()) {
            return new Fixed(form.address(entry, entry));
        }
        // Validates everything but the host name, which is not resolved yet.
        form.address(entry, underscored.get().at("127.0.0.1"));
        return new Underscored(underscored.get());
    }

    private static PeerSource name(String entry, String rest) {
        int colon = rest.lastIndexOf(':');
        String host = rest.substring(0, Math.max(colon, 0));
        String port = rest.substring(colon + 1);
        if (!host.matches("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.?") || !isPort(port)) {
            throw AddressForm.wrong(entry, "is no host and port, such as dns:rollcall.example.org:8761");
        }
        return new Name(host, Integer.parseInt(port));
    }

    private static PeerSource listed(String entry, String rest) {
        String path = rest.startsWith("//") ? rest.substring(2) : rest;
        try {
            if (!path.isEmpty()) {
                return new Listed(Path.of(path));
            }
        } catch (InvalidPathException broken) {
            throw new IllegalArgumentException("'" + entry + "' is no path of a file", broken);
        }
        throw AddressForm.wrong(entry, "names no file, such as file:/etc/rollcall/peers");
    }

    static boolean isPort(String text) {
        return text.matches("[0-9]{1,5}") && Integer.parseInt(text) >= 1 && Integer.parseInt(text) <= 65_535;
    }
}
