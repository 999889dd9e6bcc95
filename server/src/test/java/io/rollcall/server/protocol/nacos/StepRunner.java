package io.rollcall.server.protocol.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JsonText;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends the steps of the differential test to a Nacos server or to a node. A step is one line, with single quotes in JSON
 * and {@code NS} for the namespace:
 *
 * <pre>
 * GET /v1/ns/instance/list?serviceName=orders      an HTTP request
 * grpc 1 ServiceListRequest {'namespace':'NS'}     a request on connection 1, which is opened if necessary
 * close 1                                          the end of that connection
 * pushed 1                                         the last push that it has received
 * </pre>
 */
final class StepRunner implements AutoCloseable {
    private final int port;
    private final String namespace;
    private final Map<String, GrpcClient> connections = new TreeMap<>();
    private final Map<String, JsonNode> lastPushes = new HashMap<>();

    StepRunner(int port, String namespace) {
        this.port = port;
        this.namespace = namespace;
    }

    static boolean isWrite(String step) {
        return !step.matches("(GET|pushed|grpc \\d Service(Query|List)Request) .*");
    }

    /** The answer: {@code status} and {@code body} for HTTP, otherwise the message. */
    JsonNode run(String step) {
        String[] words = step.split(" ", 4);
        JsonNode answer = switch (words[0]) {
            case "grpc" -> connection(words[1]).ask(words[2], words[3].replace("'NS'", "'" + namespace + "'"));
            case "close" -> {
                connection(words[1]).close();
                connections.remove(words[1]);
                lastPushes.remove(words[1]);
                yield JsonNodeFactory.instance.objectNode();
            }
            case "pushed" -> {
                takePushes();
                yield lastPushes.getOrDefault(words[1], JsonNodeFactory.instance.objectNode());
            }
            default -> http(words[0], words[1]);
        };
        return JsonText.read(answer.toString().replace(namespace, "NS"));
    }

    private JsonNode http(String method, String target) {
        String[] parts = target.split("\\?", 2);
        String query = Stream.of(parts[1].replace('\'', '"').split("&", -1))
                .map(pair -> URLEncoder.encode(pair, UTF_8).replaceFirst("%3D", "="))
                .collect(Collectors.joining("&"));
        HttpAnswer answer =
                HttpTarget.at(port).send(method, "/nacos" + parts[0] + "?namespaceId=" + namespace + "&" + query, "");
        return JsonNodeFactory.instance
                .objectNode()
                .put("status", answer.status())
                .set("body", answer.text().startsWith("{") ? answer.json() : new TextNode(answer.text()));
    }

    private GrpcClient connection(String name) {
        return connections.computeIfAbsent(name, _ -> {
            GrpcClient client = new GrpcClient(port, null);
            client.send(
                    "ConnectionSetupRequest",
                    "{'clientVersion':'Nacos-Java-Client:v3.0.3','abilityTable':{},'labels':{'module':'naming','source':'sdk'}}");
            client.next("SetupAckRequest");
            return client;
        });
    }

    /** Answers what the server has sent, as a live client does. */
    void takePushes() {
        connections.forEach((name, client) -> {
            for (String type : client.unread()) {
                if (type.equals("ClientDetectionRequest")) {
                    client.answerDetection();
                } else {
                    lastPushes.put(name, client.nextPush());
                }
            }
        });
    }

    int connections() {
        return connections.size();
    }

    @Override
    public void close() {
        connections.values().forEach(GrpcClient::close);
    }
}
