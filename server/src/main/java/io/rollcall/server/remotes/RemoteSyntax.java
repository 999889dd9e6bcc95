package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.remotes.kubernetes.KubernetesSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the setting {@code remotes}. No message quotes an unknown word, because it may be a part of a password. */
final class RemoteSyntax {
    static final String FORM = "NAME=URL, with further URLs and the options credentials-file=, trusted-file=,"
            + " namespace= and group= after blanks, or NAME=kubernetes namespace=NAMESPACE, and semicolons between remotes";

    /** Each remote has its own threads and part of the heap. */
    private static final int MAX_REMOTES = 32;

    private static final Pattern ENTRY = Pattern.compile("(?s)([\\w-]+)\\s*(?:=|:(?!//))\\s*(.*)");
    private static final List<String> KUBERNETES_OPTIONS =
            List.of("token-file", "label", "addresses", "node-host", "shared");
    private static final String OPTIONS =
            "credentials-file|trusted-file|namespaces?|group|" + String.join("|", KUBERNETES_OPTIONS);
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

    private static Remote remote(Namespace name, String text) {
        Words words = new Words(text);
        return checked(words.isKubernetes ? kubernetes(name, words) : registry(name, words));
    }

    /** The words of one entry. */
    private static final class Words {
        final List<String> urls = new ArrayList<>();
        boolean isKubernetes;
        private final Map<String, List<String>> options = new HashMap<>();
        private boolean endsWithNamespace;

        Words(String text) {
            int number = 0;
            for (String part : text.split(",", -1)) {
                boolean followsComma = true;
                for (String word : part.split("\\s+", -1)) {
                    if (!word.isEmpty()) {
                        add(word, ++number, followsComma && endsWithNamespace);
                        followsComma = false;
                    }
                }
            }
        }

        private void add(String word, int number, boolean mayBeNamespace) {
            Matcher option = OPTION.matcher(word);
            Matcher url = URL.matcher(word);
            endsWithNamespace = false;
            if (option.matches()) {
                addOption(option.group(1).toLowerCase(Locale.ROOT), option.group(2));
            } else if (url.matches()) {
                urls.add(url.group(1));
            } else if (word.matches("(?i)(kind=)?kubernetes")) {
                isKubernetes = true;
            } else if (word.matches("(?i)(" + OPTIONS + "|urls?)=")) {
                throw new IllegalArgumentException(word + " has no value");
            } else if (mayBeNamespace && !word.contains("=")) {
                addOption("namespace", word);
            } else {
                throw new IllegalArgumentException(
                        "word " + number + " is neither an option nor a URL with http:// or https://"
                                + (isKubernetes ? "; repeat label=, namespace= and node-host= for each value" : ""));
            }
        }

        private void addOption(String name, String value) {
            endsWithNamespace = name.startsWith("namespace");
            options.computeIfAbsent(endsWithNamespace ? "namespace" : name, any -> new ArrayList<>())
                    .add(value);
        }

        List<String> all(String option) {
            return List.copyOf(options.getOrDefault(option, List.of()));
        }

        Optional<String> one(String option) {
            if (all(option).size() > 1) {
                throw new IllegalArgumentException(option + " is given twice");
            }
            return all(option).stream().findFirst();
        }

        Optional<Path> file(String option) {
            return one(option).map(Path::of);
        }
    }

    private static Remote registry(Namespace name, Words words) {
        for (String option : KUBERNETES_OPTIONS) {
            if (!words.all(option).isEmpty()) {
                throw new IllegalArgumentException(option + " goes with Kubernetes only; add the word kubernetes");
            }
        }
        List<ServerAddress> servers =
                words.urls.stream().map(RemoteSyntax::server).toList();
        String namespace = words.one("namespace").orElse("");
        boolean isNacos = isNacos(servers);
        return new Remote(
                name,
                servers.stream()
                        .map(server -> isNacos ? server : server.inNamespace(namespace))
                        .toList(),
                words.file("credentials-file"),
                words.file("trusted-file"),
                namespace.isEmpty() ? Namespace.PUBLIC.name() : namespace,
                words.all("group"),
                Optional.empty());
    }

    /** With a URL, no file has a default, so that the pod's token reaches no other server. */
    private static Remote kubernetes(Namespace name, Words words) {
        boolean isInPod = words.urls.isEmpty();
        List<String> urls = isInPod ? List.of(KubernetesSource.POD_URL) : words.urls;
        List<ServerAddress> servers =
                urls.stream().map(url -> ServerAddress.parse(url, "")).toList();
        Optional<Path> podFiles = isInPod ? Optional.of(Path.of(KubernetesSource.POD_FILES)) : Optional.empty();
        Optional<Path> token = words.file("token-file").or(() -> podFiles.map(folder -> folder.resolve("token")));
        Optional<Path> trusted = words.file("trusted-file").or(() -> podFiles.map(folder -> folder.resolve("ca.crt")));
        if (words.one("credentials-file").isPresent()
                || servers.stream().anyMatch(each -> each.authorization() != null)) {
            throw new IllegalArgumentException("Kubernetes takes no password; use token-file=");
        }
        if (token.isPresent()
                && servers.stream().anyMatch(each -> "http".equals(each.base().getScheme()))) {
            throw new IllegalArgumentException(
                    "token-file needs URLs with https://, because others could read the token");
        }
        String addresses = words.one("addresses").orElse("pods").toLowerCase(Locale.ROOT);
        if (!Set.of("pods", "external").contains(addresses)) {
            throw new IllegalArgumentException("addresses= takes pods or external");
        }
        var source = new KubernetesSource(
                words.all("namespace").stream().map(RemoteSyntax::unquoted).toList(),
                words.all("label"),
                addresses.equals("external"),
                words.all("node-host"),
                token,
                isShared(words));
        return new Remote(name, servers, Optional.empty(), trusted, "", words.all("group"), Optional.of(source));
    }

    /** People quote a star, and write a list in brackets, also where neither YAML nor a shell removes these. */
    private static String unquoted(String namespace) {
        return namespace.replaceAll("^\\[?[\"']?|[\"']?]?$", "");
    }

    private static boolean isShared(Words words) {
        return Key.truthValue(words.one("shared").orElse("false"))
                .orElseThrow(() -> new IllegalArgumentException("shared= takes true or false"));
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
        if (!remote.nacosGroups().isEmpty() && remote.kind() != Remote.Kind.NACOS) {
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
