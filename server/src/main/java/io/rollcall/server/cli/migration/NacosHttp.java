package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends GET requests to a Nacos server, with the token of a login if the address has credentials. For one thread. */
final class NacosHttp {
    private static final int MAX_ANSWER_BYTES = 64 << 20;

    /** Nacos 3 answers a wrong password with 500 at the second route, and earlier releases lack the first. */
    private static final List<String> LOGINS = List.of("v3/auth/user/login", "v1/auth/users/login");

    /** Nacos answers so if its release lacks a route, or a setting has turned it off. */
    private static final Set<Integer> NO_ROUTE = Set.of(404, 405, 410, 501);

    private final RegistryHttp http;
    private final RegistryAddress address;

    /** Null until the next request logs in; empty if the server needs no token. */
    private @Nullable String token;

    NacosHttp(RegistryHttp http, RegistryAddress address) {
        this.http = http;
        this.address = address;
    }

    /** Returns an answer, or throws {@link CommandFailedException}. */
    Fields get(String path, Map<String, String> parameters) {
        RegistryHttp.Answer answer = send(path, parameters);
        if (answer.status() != 200) {
            // The token may have expired, and diff --watch tries again.
            token = null;
            throw refused(answer);
        }
        return Fields.parse(answer.body());
    }

    /** Same as {@link #get}, but returns nothing if the server lacks the route, or this user may not call it. */
    Optional<Fields> find(String path, Map<String, String> parameters) {
        RegistryHttp.Answer answer = send(path, parameters);
        if (NO_ROUTE.contains(answer.status()) || answer.status() == 401 || answer.status() == 403) {
            return Optional.empty();
        }
        if (answer.status() != 200) {
            throw refused(answer);
        }
        return Optional.of(Fields.parse(answer.body()));
    }

    private RegistryHttp.Answer send(String path, Map<String, String> parameters) {
        if (token == null) {
            token = address.credentials().map(this::logIn).orElse("");
        }
        Map<String, String> query = new TreeMap<>(parameters);
        if (!token.isEmpty()) {
            query.put("accessToken", token);
        }
        return exchange(request(path + "?" + form(query)));
    }

    private String logIn(String credentials) {
        String[] user = credentials.split(":", 2);
        String form = form(new TreeMap<>(Map.of("username", user[0], "password", user.length == 2 ? user[1] : "")));
        for (String path : LOGINS) {
            RegistryHttp.Answer answer = exchange(request(path)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form)));
            if (answer.status() == 200) {
                return Fields.parse(answer.body()).text("accessToken");
            }
            if (!NO_ROUTE.contains(answer.status())) {
                throw refused(answer);
            }
        }
        return "";
    }

    /** Begins a request without the Authorization header, in which Nacos expects a token. */
    private HttpRequest.Builder request(String path) {
        return http.request(new RegistryAddress(address.typed(), Optional.empty()), URI.create(address.typed() + path));
    }

    private RegistryHttp.Answer exchange(HttpRequest.Builder request) {
        return http.send(address, request, MAX_ANSWER_BYTES);
    }

    private static String form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + NodeClient.path(each.getValue()))
                .collect(Collectors.joining("&"));
    }

    /** The message has no part of the body, because Nacos may repeat the URL there, and so the token. */
    private CommandFailedException refused(RegistryHttp.Answer answer) {
        String why =
                switch (answer.status()) {
                    case 401, 403 ->
                        address.credentials().isPresent()
                                ? "does not accept this name and password, or the user may not read the namespace"
                                : "needs a login: put name and password into the URL, or into a --credentials-file";
                    case 404 -> "is no Nacos server: give the address that Nacos clients use, with /nacos at its end";
                    case 410 ->
                        "has turned its HTTP API v1 off: set nacos.core.api.compatibility.client.enabled=true there";
                    default -> "cannot answer now: its log says why";
                };
        return new CommandFailedException(address + " answers " + answer.status() + ". It " + why);
    }
}
