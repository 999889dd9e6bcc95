package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/runbook.md, and compares its sections with the alerts. */
class RunbookTest {
    private static final Path PAGE = Path.of("..", "docs", "runbook.md");
    private static final Path RULES = Path.of("deploy", "prometheus-rules.yml");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\n(.*?)^```$");
    private static final Pattern INLINE = Pattern.compile("`(rollcall [^`]+)`");
    private static final Pattern SECTION = Pattern.compile("(?ms)^## ([^\n]+)\n\n(.*?)(?=^## |\\z)");
    private static final Pattern ALERTS = Pattern.compile("(?s)^Alerts?: (.*?)\\. ");
    private static final Pattern ALERT = Pattern.compile("`(Rollcall\\w+)`");

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** Runs a line of the page, whose addresses have been replaced by those of running nodes. */
    private static void run(String line, LocalNode node) {
        List<String> words = List.of(line.split(" +", -1));
        if (words.get(0).equals("curl")) {
            node.get(URI.create(words.get(words.size() - 1)).getPath()).expect(200);
            return;
        }
        assertThat(words.get(0)).as(line).isEqualTo("rollcall");
        // doctor finds problems, because these nodes are no cluster.
        CommandRun.of(words.subList(1, words.size())).expect(words.get(1).equals("doctor") ? 1 : 0);
    }

    @Test
    void each_command_works(@TempDir Path folder) throws IOException {
        String access = new AccessList(folder).add("ops", "admin").path().toString();
        try (LocalNode a = new LocalNode("name=a");
                LocalNode b = new LocalNode("name=b");
                LocalNode c = new LocalNode("name=c")) {
            String page = Files.readString(PAGE)
                    .replace("http://10.0.0.5:8761", a.url())
                    .replace("http://10.0.0.6:8761", b.url())
                    .replace("http://10.0.0.7:8761", c.url())
                    .replace("/etc/rollcall/access", access);
            for (LocalNode node : List.of(a, b, c)) {
                node.register(Instances.up("ORDERS", "orders-1"));
            }
            List<String> lines =
                    find(BLOCK, page).stream().flatMap(String::lines).toList();
            String nodes = "NODES=" + String.join(",", a.url(), b.url(), c.url());

            assertThat(lines).hasSizeGreaterThan(15).startsWith(nodes);
            lines.stream()
                    .filter(line -> !line.equals(nodes))
                    .map(line -> line.replace("$NODES", nodes.substring(nodes.indexOf('=') + 1)))
                    .forEach(line -> run(line, a));
        }
    }

    @Test
    void each_command_within_a_sentence_has_right_arguments() throws IOException {
        List<String> commands = find(INLINE, Files.readString(PAGE));

        assertThat(commands)
                .isNotEmpty()
                .allSatisfy(command -> Commands.describe()
                        .parseArgs(command.replace("rollcall ", "").split(" ", -1)));
    }

    @Test
    void each_alert_names_the_section_that_names_it() throws IOException {
        Map<String, TreeSet<String>> inRules = new TreeMap<>();
        for (JsonNode alert : new YAMLMapper().readTree(Files.readString(RULES)).at("/groups/0/rules")) {
            inRules.computeIfAbsent(alert.at("/annotations/runbook").asText(), first -> new TreeSet<>())
                    .add(alert.path("alert").asText());
        }
        Map<String, TreeSet<String>> inPage = new TreeMap<>();
        for (MatchResult section :
                SECTION.matcher(Files.readString(PAGE)).results().toList()) {
            String anchor = section.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z0-9 ]", "")
                    .replace(' ', '-');
            find(ALERTS, section.group(2))
                    .forEach(alerts -> inPage.put("docs/runbook.md#" + anchor, new TreeSet<>(find(ALERT, alerts))));
        }

        assertThat(inPage).isNotEmpty().isEqualTo(inRules);
    }
}
