package io.rollcall.server.protocol.nacos.servers;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends requests to a Nacos server, with the token of a login if the source has credentials. Not thread-safe. */
public final class NacosHttp {
    /** Nacos 3 answers an unknown user with 500 at the second route, and earlier releases lack the first. */
    private static final List<String> LOGINS = List.of("v3/auth/user/login", "v1/auth/users/login");

    /** Nacos answers so if its release lacks a route, or a setting has turned it off. */
    static final Set<Integer> NO_ROUTE = Set.of(404, 405, 410, 501);

    private final ServerReader.Http http;
    private final ServerReader.Source source;

    /** Null until the next request logs in; empty if the server needs no token. */
    private @Nullable String token;

    /** The last route at which {@link #find} got an answer with this token. */
    private @Nullable String permitted;

    public NacosHttp(ServerReader.Http http, ServerReader.Source source) {
        this.http = http;
        this.source = source;
    }

    /** Runs a reading, and once more with a new login if the server refuses the token. */
    <T> T withValidToken(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (ServerReader.RefusedException refused) {
            boolean hadToken = token != null && source.credentials().isPresent();
            token = null;
            permitted = null;
            if (hadToken && isDenial(refused.status())) {
                return reading.get();
            }
            throw refused;
        }
    }

    public static boolean isDenial(int status) {
        return status == 401 || status == 403;
    }

    /** Returns an answer, or throws {@link ServerReader.RefusedException}. */
    Fields get(String path, Map<String, String> parameters) {
        return start(path, parameters).get();
    }

    /** Same as {@link #get}, but only the result waits. */
    Supplier<Fields> start(String path, Map<String, String> parameters) {
        Supplier<ServerReader.Answer> pending = send("GET", path, parameters);
        return () -> fields(pending.get());
    }

    Fields fields(ServerReader.Answer answer) {
        if (answer.status() != 200) {
            throw refused(answer);
        }
        return Fields.parse(answer.body());
    }

    /** Same as {@link #get}, but returns nothing if the server lacks the route, or this user may not call it. */
    Optional<Fields> find(String path, Map<String, String> parameters) {
        ServerReader.Answer answer = send("GET", path, parameters).get();
        // By default, Nacos 3 checks tokens only at its routes for administrators, so only they show an expiry.
        boolean lacksRight = isDenial(answer.status()) && !path.equals(permitted);
        if (lacksRight || NO_ROUTE.contains(answer.status())) {
            return Optional.empty();
        }
        Fields found = fields(answer);
        permitted = path;
        return Optional.of(found);
    }

    /** A POST has its parameters in the body, because metadata can be too long for a URL. */
    Supplier<ServerReader.Answer> send(String method, String path, Map<String, String> parameters) {
        boolean hasBody = method.equals("POST");
        Map<String, String> query = new TreeMap<>(hasBody ? Map.of() : parameters);
        if (!token().isEmpty()) {
            query.put("accessToken", token());
        }
        OutgoingRequest request = request(method, path + "?" + form(query));
        return http.start(hasBody ? withForm(request, parameters) : request);
    }

    /** Returns the token, or an empty string if the server needs none. The first call logs in. */
    public String token() {
        return token == null ? renewToken() : token;
    }

    /** Logs in, or throws {@link ServerReader.RefusedException} and keeps the last token. */
    public String renewToken() {
        token = source.credentials().map(this::logIn).orElse("");
        return token;
    }

    private static OutgoingRequest withForm(OutgoingRequest request, Map<String, String> fields) {
        return request.withBody(
                "application/x-www-form-urlencoded", form(new TreeMap<>(fields)).getBytes(StandardCharsets.UTF_8));
    }

    private String logIn(String credentials) {
        String[] user = credentials.split(":", 2);
        Map<String, String> login = Map.of("username", user[0], "password", user.length == 2 ? user[1] : "");
        for (String path : LOGINS) {
            ServerReader.Answer answer =
                    http.start(withForm(request("POST", path), login)).get();
            if (answer.status() == 200) {
                return Fields.parse(answer.body()).text("accessToken");
            }
            if (answer.status() == 500) {
                throw new ServerReader.RefusedException(
                        500,
                        "has rejected the credentials, as Nacos 3 does for a wrong password: check that, and its log");
            }
            if (!NO_ROUTE.contains(answer.status())) {
                throw refused(answer);
            }
        }
        return "";
    }

    /** Begins a request without the Authorization header, in which Nacos expects a token. */
    private OutgoingRequest request(String method, String path) {
        return OutgoingRequest.of(method, source.base() + path);
    }

    private static String form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(each -> each.getKey() + "="
                        + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8)
                                .replace("+", "%20"))
                .collect(Collectors.joining("&"));
    }

    /** The message has no part of the body, because Nacos may repeat the URL there, and so the token. */
    private ServerReader.RefusedException refused(ServerReader.Answer answer) {
        String why = switch (answer.status()) {
            case 401, 403 ->
                source.credentials().isPresent()
                        ? "does not accept this name and password, or the user may not read the namespace"
                        : "needs credentials: put name and password into the URL, or into a --credentials-file";
            case 404 -> "is no Nacos server: give the address that Nacos clients use, with /nacos at its end";
            case 410 -> "has turned its HTTP API v1 off: set nacos.core.api.compatibility.client.enabled=true there";
            default -> "is unavailable: its log says why";
        };
        return new ServerReader.RefusedException(answer.status(), why);
    }
}
