package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.ServerReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the setting {@code remotes}. No message quotes an unknown word, because it may be a part of a password. */
final class RemoteSyntax {
    static final String FORM = "NAME=URL, with further URLs and the options credentials-file=, trusted-file=,"
            + " namespace= and group= after blanks, and semicolons between remotes";

    /** Each remote has its own threads and part of the heap. */
    private static final int MAX_REMOTES = 32;

    private static final Pattern ENTRY = Pattern.compile("(?s)([\\w-]+)\\s*(?:=|:(?!//))\\s*(.*)");
    private static final String OPTIONS = "credentials-file|trusted-file|namespace|group";
    private static final Pattern OPTION = Pattern.compile("(?i)(" + OPTIONS + ")=(.+)");

    /** A mapping in a file needs a name for its URLs. */
    private static final Pattern URL = Pattern.compile("(?i)(?:urls?=)?(https?://.*)");

    private RemoteSyntax() {}

    /** Throws {@link IllegalArgumentException} with the name or number of the wrong entry. */
    static List<Remote> parse(String text) {
        List<Remote> remotes = new ArrayList<>();
        for (String entry : text.split(";", -1)) {
            if (entry.isBlank()) {
                continue;
            }
            Matcher parts = ENTRY.matcher(entry.strip());
            if (!parts.matches() || !Namespace.isName(parts.group(1))) {
                throw new IllegalArgumentException("entry " + (remotes.size() + 1)
                        + " does not begin with a name of letters, digits, dashes and underscores, and =");
            }
            Namespace name = new Namespace(parts.group(1));
            if (name.isPublic()) {
                throw new IllegalArgumentException("a remote cannot be named public, where clients register");
            }
            if (remotes.stream().anyMatch(earlier -> earlier.name().equals(name))) {
                throw new IllegalArgumentException("two remotes are named " + name);
            }
            try {
                remotes.add(remote(name, parts.group(2)));
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException("remote " + name + ": " + wrong.getMessage(), wrong);
            }
        }
        if (remotes.size() > MAX_REMOTES) {
            throw new IllegalArgumentException("there are more than " + MAX_REMOTES + " remotes");
        }
        return List.copyOf(remotes);
    }

    private static Remote remote(Namespace name, String words) {
        List<ServerAddress> servers = new ArrayList<>();
        List<String> groups = new ArrayList<>();
        Map<String, String> options = new HashMap<>();
        int number = 0;
        for (String word : words.split("[\\s,]+", -1)) {
            if (word.isEmpty()) {
                continue;
            }
            number++;
            Matcher option = OPTION.matcher(word);
            Matcher url = URL.matcher(word);
            if (option.matches()) {
                String key = option.group(1).toLowerCase(Locale.ROOT);
                if (key.equals("group")) {
                    groups.add(option.group(2));
                } else if (options.put(key, option.group(2)) != null) {
                    throw new IllegalArgumentException(key + " is given twice");
                }
            } else if (url.matches()) {
                servers.add(server(url.group(1)));
            } else if (word.matches("(?i)(" + OPTIONS + "|urls?)=")) {
                throw new IllegalArgumentException(word + " has no value");
            } else {
                throw new IllegalArgumentException(
                        "word " + number + " is neither an option nor a URL with http:// or https://");
            }
        }
        String namespace = options.getOrDefault("namespace", "");
        boolean isNacos = isNacos(servers);
        return checked(new Remote(
                name,
                servers.stream()
                        .map(server -> isNacos ? server : server.inNamespace(namespace))
                        .toList(),
                Optional.ofNullable(options.get("credentials-file")).map(Path::of),
                Optional.ofNullable(options.get("trusted-file")).map(Path::of),
                namespace.isEmpty() ? Namespace.PUBLIC.name() : namespace,
                List.copyOf(groups)));
    }

    /** Adds the path that people leave out. */
    private static ServerAddress server(String url) {
        ServerAddress server = ServerAddress.parse(url, "");
        return server.base().getRawPath().matches("/(ns/[^/]+/)?")
                ? ServerAddress.parse(url + (url.endsWith("/") ? "" : "/") + "eureka/", "")
                : server;
    }

    private static boolean isNacos(List<ServerAddress> servers) {
        List<Boolean> kinds = servers.stream()
                .map(server -> ServerReader.Source.isNacos(server.base()))
                .distinct()
                .toList();
        if (kinds.size() != 1) {
            throw new IllegalArgumentException(
                    kinds.isEmpty() ? "it has no URL" : "only some of its URLs end with /nacos");
        }
        return kinds.get(0);
    }

    private static Remote checked(Remote remote) {
        List<ServerAddress> servers = remote.servers();
        if (remote.urls().stream().distinct().count() < servers.size()) {
            throw new IllegalArgumentException("a URL is given twice");
        }
        if (servers.stream().map(ServerAddress::namespace).distinct().count() > 1) {
            throw new IllegalArgumentException("its URLs name different namespaces");
        }
        if (!remote.nacosGroups().isEmpty() && !remote.isNacos()) {
            throw new IllegalArgumentException("group goes with a Nacos server only, whose URL ends with /nacos");
        }
        if (remote.trustedFile().isPresent() && remote.urls().stream().noneMatch(url -> url.startsWith("https:"))) {
            throw new IllegalArgumentException("trusted-file has no effect, because no URL begins with https://");
        }
        if (remote.credentialsFile().isPresent() && servers.stream().anyMatch(each -> each.authorization() != null)) {
            throw new IllegalArgumentException("it has credentials both in a URL and in credentials-file");
        }
        return remote;
    }
}
