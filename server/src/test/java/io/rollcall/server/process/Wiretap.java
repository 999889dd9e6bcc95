package io.rollcall.server.process;

import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TcpProxy.Way;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A link that records all data and can modify it. Each byte is one character. It recognises requests by their first
 * line, which cannot occur in a body of JSON, XML or gzip.
 */
public final class Wiretap implements AutoCloseable {
    private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|POST|PUT|DELETE|OPTIONS) (/\\S*) HTTP/1\\.1\r\n");
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.1 (\\d{3})[^\r\n]*\r\n");
    private static final String EUREKA = "/eureka/";

    /** The data of each connection, by its number. */
    private final Map<Way, Map<Long, StringBuilder>> heard =
            new EnumMap<>(Map.of(Way.THERE, new TreeMap<>(), Way.BACK, new TreeMap<>()));

    private final Map<Way, UnaryOperator<String>> changes = new EnumMap<>(Way.class);
    private final TcpProxy proxy;

    /** @param target port on loopback; 0 to refuse connections until {@link #leadTo} names one */
    public Wiretap(int target) {
        proxy = new TcpProxy(target, this::pass);
    }

    /** Listens to clients of a server, also if they use TLS. */
    public Wiretap(ServerProcess server) {
        int target = server.port();
        proxy = server.setup()
                .map(setup -> new TcpProxy(target, this::pass, setup.tls()))
                .orElseGet(() -> new TcpProxy(target, this::pass));
    }

    private synchronized byte[] pass(long connection, Way way, byte[] piece) {
        String text = new String(piece, StandardCharsets.ISO_8859_1);
        data(way).computeIfAbsent(connection, first -> new StringBuilder()).append(text);
        return changes.getOrDefault(way, same -> same).apply(text).getBytes(StandardCharsets.ISO_8859_1);
    }

    private Map<Long, StringBuilder> data(Way way) {
        return heard.getOrDefault(way, Map.of());
    }

    /** Closes all connections and sets the target of new ones; 0 for none. */
    public void leadTo(int port) {
        proxy.leadTo(port);
    }

    public int port() {
        return proxy.port();
    }

    /** Returns the service URL of the target through this link. */
    public String serviceUrl() {
        return "http://localhost:" + port() + EUREKA;
    }

    /** Modifies further data to the target, piece by piece. */
    public synchronized void changeThere(UnaryOperator<String> change) {
        changes.put(Way.THERE, change);
    }

    public synchronized void changeBack(UnaryOperator<String> change) {
        changes.put(Way.BACK, change);
    }

    /** Returns the data sent to the target since the last call. */
    public String heardThere() {
        return take(Way.THERE);
    }

    public String heardBack() {
        return take(Way.BACK);
    }

    private synchronized String take(Way way) {
        String text = String.join("", data(way).values());
        data(way).clear();
        return text;
    }

    /** One request with head and body as sent, and the status of its answer; 0 if there is none yet. */
    public record Exchange(String method, String path, String request, int status) {}

    /** Returns all requests so far, by connection. */
    public synchronized List<Exchange> exchanges() {
        List<Exchange> exchanges = new ArrayList<>();
        data(Way.THERE).forEach((connection, text) -> {
            List<MatchResult> requests = REQUEST.matcher(text).results().toList();
            List<MatchResult> statuses = STATUS.matcher(data(Way.BACK).getOrDefault(connection, new StringBuilder()))
                    .results()
                    .toList();
            for (int i = 0; i < requests.size(); i++) {
                MatchResult request = requests.get(i);
                int end = i + 1 < requests.size() ? requests.get(i + 1).start() : text.length();
                int status =
                        i < statuses.size() ? Integer.parseInt(statuses.get(i).group(1)) : 0;
                exchanges.add(
                        new Exchange(request.group(1), request.group(2), text.substring(request.start(), end), status));
            }
        });
        return exchanges;
    }

    /** Returns the requests with this method whose path below the service URL matches the expression. */
    public List<Exchange> exchanges(String method, String path) {
        return exchanges().stream()
                .filter(exchange -> exchange.method().equals(method))
                .filter(exchange -> exchange.path().substring(EUREKA.length()).matches(path))
                .toList();
    }

    /** Returns how often such a request was answered with that status. */
    public int answered(String method, String path, int status) {
        return (int) exchanges(method, path).stream()
                .filter(exchange -> exchange.status() == status)
                .count();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
