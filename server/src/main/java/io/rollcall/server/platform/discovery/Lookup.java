package io.rollcall.server.platform.discovery;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Looks up the peers of one source. Returns a complete, valid answer or throws.
 *
 * @param scheme http or https, for peers that DNS names
 */
public record Lookup(Dns dns, AddressForm form, String scheme) {
    private static final int MAX_FILE_BYTES = 65_536;

    /** Passwords may contain commas, so a comma separates only at the end of a line or in front of a URL. */
    private static final Pattern BETWEEN_ADDRESSES = Pattern.compile(",\\s*(?=(?i:https?)://|$)");

    /** Returns the peers of a source, sorted: at least one, at most {@link Discovery#MAX_PEERS}. Blocks. */
    public List<PeerAddress> peers(PeerSource source) throws IOException {
        return switch (source) {
            case PeerSource.Fixed fixed -> List.of(fixed.address());
            case PeerSource.Underscored(UnderscoredUrl url) -> peersAt(List.of(url.start() + url.host() + url.end()));
            case PeerSource.Name name ->
                peersAt(dns.addresses(name.host()).stream()
                        .map(address -> form.url(scheme, address, name.port()))
                        .toList());
            case PeerSource.Service service ->
                peersAt(dns.targets(service.name()).stream()
                        .map(target -> form.url(scheme, target.host(), target.port()))
                        .toList());
            case PeerSource.Listed listed -> peersAt(lines(listed.file()));
        };
    }

    private List<PeerAddress> peersAt(List<String> texts) throws IOException {
        TreeSet<PeerAddress> peers = new TreeSet<>();
        for (String text : texts) {
            for (String resolved : resolved(text)) {
                try {
                    peers.add(form.address(text, resolved));
                } catch (IllegalArgumentException wrong) {
                    throw new IOException(wrong.getMessage(), wrong);
                }
            }
        }
        if (peers.isEmpty()) {
            throw new IOException("it names no peer");
        }
        if (peers.size() > Discovery.MAX_PEERS) {
            throw new IOException("it names " + peers.size() + " peers, more than " + Discovery.MAX_PEERS);
        }
        return List.copyOf(peers);
    }

    /** Replaces a host name with an underscore by each of its IP addresses, because Java does not accept such names. */
    private List<String> resolved(String text) throws IOException {
        UnderscoredUrl url = UnderscoredUrl.of(text).orElse(null);
        return url == null
                ? List.of(text)
                : dns.addresses(url.host()).stream().map(url::at).toList();
    }

    /** Reads addresses, separated by line ends or commas, with or without quotes. A # begins a comment. */
    private static List<String> lines(Path file) throws IOException {
        try {
            return TextFile.read(file, MAX_FILE_BYTES).lines().stream()
                    .map(line -> line.replaceFirst("#.*", "").replace("\"", "").strip())
                    .flatMap(BETWEEN_ADDRESSES::splitAsStream)
                    .filter(address -> !address.isEmpty())
                    .toList();
        } catch (IOException unreadable) {
            throw new IOException(TextFile.reason(unreadable), unreadable);
        }
    }
}
