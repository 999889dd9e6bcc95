package io.rollcall.server.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.internal.http.ClientAccess;
import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.OwnAddress;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.logging.Words;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Calls Rollcall's own API at the first node of {@code --at} that answers.
 *
 * @param answering the index of the node that answered last, or -1 before the first request. That node is asked first,
 *     so a silent node delays a command only once
 */
public record NodeClient(
        NodeAccess access, RegistryHttp http, List<RegistryAddress> addresses, AtomicInteger answering) {
    /** The node that commands address by default. */
    public static final String LOCAL_NODE = "http://127.0.0.1:8761";

    /** For requests that a node answers at once. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long a node may take to answer a liveness probe before a command prefers the next node. */
    static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private static final int NONE = -1;

    private static final String API = "api/v1/";
    private static final String STATE = "state";
    private static final int MAX_DETAIL_LENGTH = 300;

    /** An application with 100,000 instances takes about 50 MB. */
    private static final int MAX_ANSWER_BYTES = 256 << 20;

    /** Creates a client that waits {@code within} for an answer of one node. */
    public static NodeClient of(NodeAccess access, OptionValue at, Duration within) {
        return new NodeClient(
                access,
                access.http(within),
                access.nodes(at.source(), at.value()).stream()
                        .map(access::inNamespace)
                        .toList(),
                new AtomicInteger(NONE));
    }

    /** Joins names to a path, each of them encoded. */
    public static String path(String... names) {
        return Arrays.stream(names)
                .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
    }

    /**
     * Returns a client for each node that answers a liveness probe, to compare their answers. A single node gets no probe.
     *
     * @param skipped receives a message for each other node
     */
    public List<NodeClient> eachAlive(Consumer<String> skipped) {
        if (addresses.size() == 1) {
            return List.of(this);
        }
        List<Optional<String>> failures =
                http.probeAll(addresses, access.timeouts().apply(PROBE_TIMEOUT));
        failures.forEach(failure -> failure.ifPresent(skipped));
        return IntStream.range(0, addresses.size())
                .filter(index -> failures.get(index).isEmpty())
                .mapToObj(index -> new NodeClient(access, http, List.of(addresses.get(index)), new AtomicInteger()))
                .toList();
    }

    /** Returns a client for another namespace of the same nodes. */
    public NodeClient switchedTo(Namespace namespace) {
        return new NodeClient(
                access,
                http,
                addresses.stream().map(address -> address.switchedTo(namespace)).toList(),
                answering);
    }

    public Namespace namespace() {
        return addresses
                .get(0)
                .namespace()
                .filter(Namespace::isName)
                .map(Namespace::new)
                .orElse(Namespace.PUBLIC);
    }

    /** Returns what a suggested command must end with to concern the same namespace. */
    public String namespaceOption() {
        // If the user has named public, a variable may name another namespace.
        boolean isNamed =
                access.namespace().isPresent() || addresses.get(0).namespace().isPresent();
        return isNamed ? " --namespace " + namespace() : "";
    }

    /** Returns settings for {@link #startClient}. */
    public ClientSettings.Builder clientSettings() {
        return ClientSettings.builder()
                .servers(addresses.stream().map(RegistryAddress::serviceUrl).toList());
    }

    /** Starts a client of these nodes, with the login of this command. */
    public RegistryClient startClient(ClientSettings settings) {
        return RegistryClient.start(settings, clientEnvironment(settings));
    }

    /** Opens the threads and connections of one client. The client closes them. */
    public ClientEnvironment clientEnvironment(ClientSettings settings) {
        ClientAccess.Authorization logins = server -> addresses
                .get(settings.servers().indexOf(server))
                .authorization()
                .orElse(null);
        return RealEnvironment.open(
                settings,
                new ClientAccess(access.trusted(), access.identity(), logins),
                Map.of(HttpTransport.MANUAL_HEADER, "true"));
    }

    /** Returns the address of this machine from which it reaches the first node. Sends nothing. */
    public InetAddress ownAddress() {
        return OwnAddress.towards(addresses.get(0).root())
                .orElseThrow(() -> new CommandFailedException(
                        "cannot find out the address of this machine, because it does not reach " + addresses.get(0)
                                + "; name it with --host"));
    }

    /**
     * Returns the answer to a request, which is missing if it has no content.
     *
     * @param path below {@code /api/v1/}
     * @throws CommandFailedException if the node refuses the request, or none can be asked
     */
    public JsonNode ask(String method, String path) {
        return orRefused(send(method, API + path));
    }

    /** Same as {@link #ask} with {@code GET}, for a document of this type. */
    public <T extends Record> T get(String path, Class<T> type) {
        return as(type, ask("GET", path));
    }

    /** Converts an answer of these nodes. */
    public <T extends Record> T as(Class<T> type, JsonNode answer) {
        try {
            return Documents.read(answer, type);
        } catch (IOException other) {
            throw notRollcall(this, "a document that this command does not know");
        }
    }

    /** Same as {@link #ask}, for a path below {@code /eureka/}. */
    JsonNode askEureka(String method, String path) {
        return orRefused(send(method, "eureka/" + path));
    }

    private static JsonNode orRefused(Answer answer) {
        if (answer.status == 404) {
            throw CommandFailedException.refused(answer.detail(), answer.problem);
        }
        return answer.json;
    }

    /** Same as {@link #ask}, but returns nothing if the node does not know what the path names. */
    public Optional<JsonNode> find(String method, String path) {
        Answer answer = send(method, API + path);
        return answer.status == 404 ? Optional.empty() : Optional.of(answer.json);
    }

    /** Same as {@link #ask} with a JSON document as the body. */
    public JsonNode ask(String method, String path, byte[] document) {
        return orRefused(first(address ->
                answer(address, request(address, method, API + path).withBody("application/json", document))));
    }

    /**
     * Sends a POST whose answer is a document with a {@code state}, also with the status 409 or 429.
     *
     * @throws CommandFailedException with the problem {@code OTHER} or {@code OVERLOADED}, and the exit code 2 if a repetition may succeed
     */
    public JsonNode postForState(String path) {
        Answer answer = first(address -> {
            Answer read = read(address, http.send(address, request(address, "POST", API + path), MAX_ANSWER_BYTES));
            return read.json.has(STATE) || read.status == 400 || read.status == 507 ? read : accepted(address, read);
        });
        if (answer.status == 400) {
            throw new CommandFailedException(answer.detail()).withProblem(ProblemCode.BAD_REQUEST);
        }
        if (answer.status == 507) {
            throw CommandFailedException.refused(answer.detail(), answer.problem);
        }
        return orRefused(answer);
    }

    /** Returns a file that the node creates. Throws like {@link #ask}. */
    public byte[] download(String path) {
        return first(address -> {
            RegistryHttp.Answer answer = http.send(address, request(address, "GET", API + path), MAX_ANSWER_BYTES);
            if (answer.status() != 200) {
                orRefused(accepted(address, read(address, answer)));
            }
            return answer.body();
        });
    }

    private Answer send(String method, String path) {
        return first(address -> answer(address, request(address, method, path)));
    }

    /** Returns the answer of the first node that gives one. */
    private <T> T first(Function<RegistryAddress, T> exchange) {
        SortedMap<Integer, String> failures = new TreeMap<>();
        boolean allLackRoute = true;
        ProblemCode otherwise = ProblemCode.OTHER;
        int start = answering.get() == NONE ? firstAlive() : answering.get();
        for (int tried = 0; tried < addresses.size(); tried++) {
            int index = (start + tried) % addresses.size();
            try {
                T answer = exchange.apply(addresses.get(index));
                answering.set(index);
                return answer;
            } catch (CommandFailedException failed) {
                if (failed.exitCode() == CommandFailedException.REFUSED) {
                    throw failed;
                }
                failures.put(index, failed.getMessage());
                allLackRoute &= failed.problem() == ProblemCode.NO_SUCH_PATH;
                otherwise = failed.problem() == ProblemCode.OVERLOADED ? failed.problem() : otherwise;
            }
        }
        throw new CommandFailedException(String.join("; ", failures.values()))
                .withProblem(allLackRoute ? ProblemCode.NO_SUCH_PATH : otherwise);
    }

    /**
     * Returns the index of the first node that answers a liveness probe, or else of the last node. A hung node still
     * accepts connections. A request to it would wait for its whole timeout, and a write could take effect much later.
     */
    private int firstAlive() {
        Duration limit = access.timeouts().apply(PROBE_TIMEOUT);
        int last = addresses.size() - 1;
        return IntStream.range(0, last)
                .filter(index -> http.isAlive(addresses.get(index), limit))
                .findFirst()
                .orElse(last);
    }

    private static OutgoingRequest request(RegistryAddress address, String method, String path) {
        return RegistryHttp.request(address, method, URI.create(address.root() + path));
    }

    private Answer answer(RegistryAddress address, OutgoingRequest request) {
        return accepted(address, read(address, http.send(address, request, MAX_ANSWER_BYTES)));
    }

    private static Answer accepted(RegistryAddress address, Answer answer) {
        if (answer.status / 100 == 2 || answer.status == 404) {
            return answer;
        }
        if (answer.status / 100 == 4) {
            String credentials = answer.status == 401
                            && answer.problem != ProblemCode.UNKNOWN_CREDENTIALS
                            && address.login().isEmpty()
                    ? ", or name a --credentials-file, or run rollcall login"
                    : "";
            throw CommandFailedException.refused(
                    address + " rejects the request: " + answer.detail() + credentials, answer.problem);
        }
        throw new CommandFailedException(address + " is unavailable: " + answer.detail())
                .withProblem(answer.problem == ProblemCode.OVERLOADED ? answer.problem : ProblemCode.OTHER);
    }

    /** Reads an answer. Without the fields of a Rollcall node, an error does not say anything about a name. */
    private static Answer read(RegistryAddress address, RegistryHttp.Answer answer) {
        JsonNode json;
        try {
            json = Documents.parse(answer.body());
        } catch (IOException noJson) {
            throw notRollcall(address, answer.status() + " and no JSON");
        }
        ProblemCode problem = answer.problem();
        boolean isUnknownPath = problem == ProblemCode.NO_SUCH_PATH;
        if (answer.status() / 100 != 2 && (!(json.has("detail") || json.has(STATE)) || isUnknownPath)) {
            throw notRollcall(address, Integer.toString(answer.status())).withProblem(problem);
        }
        return new Answer(answer.status(), problem, json);
    }

    private static CommandFailedException notRollcall(Object address, String what) {
        return new CommandFailedException(
                address + " responds with " + what + ": is it a Rollcall node, and its URL right?");
    }

    /** Asks for a document that a command can do without. Empty after 404 or without an answer, but a refusal throws. */
    public <T extends Record> Optional<T> findIfServed(String path, Class<T> type) {
        try {
            return find("GET", path).map(found -> as(type, found));
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            return Optional.empty();
        }
    }

    /** Asks for a document that only adds to a message. Empty after any failure, so that the exit code stays the same. */
    public <T extends Record> Optional<T> findDetail(String path, Class<T> type) {
        return findOfPage(API + path, type);
    }

    /** Same as {@link #findDetail}, for a document of the web page. Its form may differ between releases. */
    public <T extends Record> Optional<T> findOfPage(String path, Class<T> type) {
        try {
            return Optional.of(as(type, orRefused(send("GET", path))));
        } catch (CommandFailedException failed) {
            return Optional.empty();
        }
    }

    /** Returns the addresses without credentials. */
    @Override
    public String toString() {
        return addresses.stream().map(RegistryAddress::toString).collect(Collectors.joining(","));
    }

    private record Answer(int status, ProblemCode problem, JsonNode json) {
        String detail() {
            return Excerpt.of(Words.printable(json.path("detail").asText()), MAX_DETAIL_LENGTH);
        }
    }
}
