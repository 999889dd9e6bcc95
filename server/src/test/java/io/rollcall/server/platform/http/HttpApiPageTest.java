package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares docs/http-api.md with the routes of a node and with their OpenAPI description, and calls each route. A new
 * route needs a line in {@link #REQUESTS}, and a row with its name. Then write the rows with {@code mvn test -pl server -am
 * -Dtest=HttpApiPageTest -Drollcall.write.docs=true}. The description of a
 * Eureka route is written by hand.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HttpApiPageTest {
    private static final Path PAGE = Path.of("..", "docs", "http-api.md");
    private static final Pattern ROW = Pattern.compile("^\\| `([A-Z]+ /\\S+)` \\|.*$", Pattern.MULTILINE);
    private static final Path REQUESTS = Path.of("src", "test", "resources", "one-request-for-each-route.txt");
    private static final String INSTANCE = """
            {"instance": {"instanceId": "shop-1", "app": "SHOP", "hostName": "10.0.0.9", "ipAddr": "10.0.0.9",
              "status": "UP", "vipAddress": "shop", "port": {"$": 8080, "@enabled": "true"},
              "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"}}}
            """;

    /** Routes of the web page. */
    private static final Pattern PAGE_ROUTES =
            Pattern.compile("DELETE /page/token|GET (|/[{]name}|/page.json|/page/.*|/modules/.*)");

    /** Answers that the page explains once for all routes. */
    private static final Set<String> COMMON_ANSWERS = Set.of("400", "408", "413", "415", "503");

    @TempDir
    Path folder = Path.of(".");

    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    private final JsonNode description = node.json("/openapi.json");

    private Map<String, Route> routes() {
        return node.routes().stream()
                .filter(route ->
                        !route.label().startsWith("HEAD") && !route.label().startsWith("* /replication/"))
                .filter(route -> !PAGE_ROUTES.matcher(route.label()).matches())
                .collect(Collectors.toMap(Route::label, route -> route, (one, same) -> one, TreeMap::new));
    }

    /** Returns the row of a route. It keeps what is written by hand. */
    private String row(Route route, String written) {
        String[] label = route.label().split(" ", 2);
        String start = "| `" + route.label() + "` | "
                + (route.isForAnyone() ? "" : "`" + route.role().name().toLowerCase(Locale.ROOT) + "` ");
        JsonNode path = description.path("paths").path(label[1]);
        JsonNode operation = path.path(label[0].toLowerCase(Locale.ROOT));
        if (operation.isMissingNode()) {
            return start + written.replaceFirst("^\\|[^|]*\\|[^|]*", "");
        }
        List<String> parameters = new ArrayList<>();
        for (JsonNode list : List.of(path.path("parameters"), operation.path("parameters"))) {
            for (JsonNode listed : list) {
                JsonNode parameter = listed.has("$ref")
                        ? description.at(listed.path("$ref").asText().substring(1))
                        : listed;
                if (!parameter.path("in").asText().equals("path")) {
                    String name = "`" + parameter.path("name").asText() + "`";
                    parameters.add(parameter.path("required").asBoolean() ? "**" + name + "**" : name);
                }
            }
        }
        Set<String> answers = new TreeSet<>();
        operation.path("responses").fieldNames().forEachRemaining(answers::add);
        answers.removeAll(COMMON_ANSWERS);
        String cells = "| " + operation.path("summary").asText() + " | " + String.join(", ", parameters) + " | "
                + String.join(", ", answers) + " |";
        return start + cells.replace("|  |", "| |");
    }

    /** This test runs first, because it can write the rows that the other test reads. */
    @Test
    @Order(1)
    void the_page_lists_every_route() throws IOException {
        Map<String, Route> routes = routes();
        String page = Files.readString(PAGE);
        assertThat(ROW.matcher(page).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(routes.keySet());

        String expected = ROW.matcher(page)
                .replaceAll(row ->
                        Matcher.quoteReplacement(row(Objects.requireNonNull(routes.get(row.group(1))), row.group())));
        if (Boolean.getBoolean("rollcall.write.docs")) {
            Files.writeString(PAGE, expected);
        } else {
            assertThat(page).isEqualTo(expected);
        }
    }

    @Test
    void each_route_answers_with_a_status_of_its_row() throws IOException {
        String page = Files.readString(PAGE);
        Files.writeString(folder.resolve("shop-1.json"), INSTANCE);
        Map<String, String> rows =
                ROW.matcher(page).results().collect(Collectors.toMap(row -> row.group(1), MatchResult::group));
        List<String> examples = Files.readAllLines(REQUESTS);

        String script = String.join("\n", examples).replace("http://localhost:8761", node.url());
        TestProcess.run(Eventually.PATIENCE, List.of("bash", "-ec", "cd " + folder + "\n" + script));

        assertThat(examples).hasSameSizeAs(rows.keySet());
        routes().forEach((label, route) -> Eventually.asserted(() -> assertThat(
                        route.times().series())
                .as(label)
                .singleElement()
                .satisfies(answered ->
                        assertThat(rows.get(label)).endsWith(" |").contains(String.valueOf(answered.status())))));
    }
}
