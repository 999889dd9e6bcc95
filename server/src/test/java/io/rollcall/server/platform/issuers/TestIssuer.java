package io.rollcall.server.platform.issuers;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** An OpenID provider on a free port of loopback. Its tokens have the audience {@code rollcall}. */
public final class TestIssuer implements AutoCloseable {
    public static final String DISCOVERY = "/.well-known/openid-configuration";

    public record Request(String path, String authorization, String accept, String body) {}

    /** An answer whose body is a text, or a map that is sent as JSON. */
    public record Response(int status, Object body) {}

    private final InstantSource wall;
    private final HttpServer server;
    private final Map<String, Function<Request, Response>> routes = new ConcurrentHashMap<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile List<JWK> keys = List.of(newKey("first"));
    private volatile boolean isDown;
    private volatile boolean hangs;

    public TestIssuer(InstantSource wall) {
        this.wall = wall;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        route(
                DISCOVERY,
                request -> new Response(
                        200,
                        Map.of(
                                "issuer", url(),
                                "jwks_uri", url() + "/keys",
                                "authorization_endpoint", url() + "/authorization",
                                "token_endpoint", url() + "/token",
                                "userinfo_endpoint", url() + "/userinfo")));
        route("/keys", request -> new Response(200, keySet()));
        server.createContext("/", this::answer);
        server.start();
    }

    public static JWK newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException failed) {
            throw new IllegalStateException(failed);
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns an entry of the setting {@code issuers}, to which options can be appended. */
    public String entry(String name) {
        return name + "=" + url() + " audience=rollcall";
    }

    /** Sets the answer of a path, such as {@code /token}. */
    public void route(String path, Function<Request, Response> answer) {
        routes.put(path, answer);
    }

    public List<Request> requests(String path) {
        return requests.stream().filter(request -> request.path().equals(path)).toList();
    }

    /** Replaces the published keys. The first key signs new tokens. */
    public void publish(JWK... next) {
        keys = List.of(next);
    }

    public JWK key() {
        return keys.get(0);
    }

    public String keySet() {
        return new JWKSet(keys).toString();
    }

    /** Answers 503 from now on. */
    public void fail() {
        isDown = true;
    }

    /** Accepts requests, and never answers them. */
    public void hang() {
        hangs = true;
    }

    public void recover() {
        isDown = false;
        hangs = false;
    }

    /** Returns valid claims, which the caller may change. */
    public Map<String, Object> claims(String subject, Duration life) {
        return new HashMap<>(Map.of(
                "iss",
                url(),
                "aud",
                "rollcall",
                "sub",
                subject,
                "exp",
                wall.instant().plus(life).getEpochSecond()));
    }

    public String token(String subject, Duration life) {
        return sign(claims(subject, life));
    }

    public String sign(Map<String, Object> claims) {
        return sign(key(), claims);
    }

    public static String sign(JWK key, Map<String, Object> claims) {
        return sign(key, Map.of("alg", key instanceof RSAKey ? "RS256" : "ES256", "kid", key.getKeyID()), claims);
    }

    public static String sign(JWK key, Map<String, Object> header, Map<String, Object> claims) {
        try {
            JWSObject token = new JWSObject(JWSHeader.parse(header), new Payload(claims));
            token.sign(new DefaultJWSSignerFactory().createJWSSigner(key));
            return token.serialize();
        } catch (JOSEException | ParseException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean isSilent = hangs;
        Request request = new Request(
                exchange.getRequestURI().getPath(),
                Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), ""),
                Objects.toString(exchange.getRequestHeaders().getFirst("Accept"), ""),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        requests.add(request);
        if (isSilent) {
            return;
        }
        try (exchange) {
            Response response = isDown
                    ? new Response(503, "{}")
                    : routes.getOrDefault(request.path(), unknown -> new Response(404, "{}"))
                            .apply(request);
            byte[] body = response.body() instanceof String text
                    ? text.getBytes(StandardCharsets.UTF_8)
                    : new ObjectMapper().writeValueAsBytes(response.body());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            // Close the connection, because this server delays each body by 40 ms on a connection that stays open.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
