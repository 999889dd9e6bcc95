package io.rollcall.server;

import static io.rollcall.server.ArchitectureRules.EVERY_PACKAGE_IS_NULL_MARKED;
import static io.rollcall.server.ArchitectureRules.FEATURES;
import static io.rollcall.server.ArchitectureRules.LIST_FOLDERS;
import static io.rollcall.server.ArchitectureRules.NAMES_SAY_WHAT_A_CLASS_IS;
import static io.rollcall.server.ArchitectureRules.NOTHING_BELOW_KNOWS_THE_SERVER;
import static io.rollcall.server.ArchitectureRules.ONLY_THE_TRANSPORT_USES_THE_TRANSPORT_OF_RATIS;
import static io.rollcall.server.ArchitectureRules.REPLICATION_STARTS_NOTHING_AND_SPEAKS_NO_HTTP;
import static io.rollcall.server.ArchitectureRules.RESOURCES_HAVE_ONLY_FINAL_FIELDS;
import static io.rollcall.server.ArchitectureRules.SERVER_GROUPS;
import static io.rollcall.server.ArchitectureRules.TIME_CHANCE_AND_THREADS_COME_IN_AT_ONE_PLACE;
import static io.rollcall.server.ArchitectureRules.WORKERS;
import static io.rollcall.server.ArchitectureRules.asksNoLeaseForTheMode;
import static io.rollcall.server.ArchitectureRules.importsOnlyBelow;
import static io.rollcall.server.ArchitectureRules.importsOnlyEarlier;
import static io.rollcall.server.ArchitectureRules.independentPackagesIn;
import static io.rollcall.server.ArchitectureRules.knowsNoHttpServer;
import static io.rollcall.server.ArchitectureRules.makesThreadsAndNothingElse;
import static io.rollcall.server.ArchitectureRules.noCyclesAtAnyDepth;
import static io.rollcall.server.ArchitectureRules.noCyclesIn;
import static io.rollcall.server.ArchitectureRules.readsOnlyThroughTheReader;
import static io.rollcall.server.ArchitectureRules.staysWithin;
import static io.rollcall.server.ArchitectureRules.usesOnlyFeatures;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the architecture. Each rule must also reject the classes planted against it, because a rule that matches no
 * class would always pass.
 */
class ArchitectureTest {
    static {
        // The rules need only the names of the libraries' classes, and reading these takes most of the time.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    }

    private static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
            .importPackages("io.rollcall.client", "io.rollcall.replication", "io.rollcall.raft", "io.rollcall.server");

    private static final JavaClasses PLANTED = new ClassFileImporter()
            .importPackages(
                    "io.rollcall.client.planted",
                    "io.rollcall.replication.planted",
                    "io.rollcall.raft.planted",
                    "io.rollcall.server.planted");

    private static final String PROTOCOLS = "io.rollcall.server.protocol";
    private static final String CYCLE = "io.rollcall.server.planted.cycle";

    static Stream<Named<ArchRule>> rules() {
        Map<String, ArchRule> rules = new TreeMap<>();
        for (String module : List.of("client", "replication", "raft")) {
            rules.put(module + " stays within", staysWithin(module));
        }
        for (String module : List.of("client", "replication", "raft", "server")) {
            rules.put(
                    module + " has no cycle",
                    CompositeArchRule.of(noCyclesAtAnyDepth(CODE.getPackage("io.rollcall." + module))));
        }
        rules.put("transport of Ratis", ONLY_THE_TRANSPORT_USES_THE_TRANSPORT_OF_RATIS);
        rules.put("nothing knows the server", NOTHING_BELOW_KNOWS_THE_SERVER);
        rules.put("replication starts nothing", REPLICATION_STARTS_NOTHING_AND_SPEAKS_NO_HTTP);
        rules.put("server groups", importsOnlyBelow("io.rollcall.server", SERVER_GROUPS));
        rules.put("features know no HTTP server", knowsNoHttpServer("io.rollcall.server", FEATURES));
        rules.put("no protocol imports another", independentPackagesIn(PROTOCOLS));
        rules.put("the node knows only features", usesOnlyFeatures("io.rollcall.server.node", PROTOCOLS));
        rules.put("folders of a list", importsOnlyEarlier("io.rollcall.server.registry", LIST_FOLDERS));
        rules.put("protocols use the reader", readsOnlyThroughTheReader(PROTOCOLS));
        rules.put(
                "shared code uses the reader",
                readsOnlyThroughTheReader("io.rollcall.server.[diagnosis|feature|backup|maintenance|api|cluster]"));
        rules.put("protocols use the kind", asksNoLeaseForTheMode(PROTOCOLS));
        rules.put("ambient", TIME_CHANCE_AND_THREADS_COME_IN_AT_ONE_PLACE);
        rules.put("workers", makesThreadsAndNothingElse(WORKERS));
        rules.put("names", NAMES_SAY_WHAT_A_CLASS_IS);
        rules.put("null-marked", EVERY_PACKAGE_IS_NULL_MARKED);
        rules.put("resources", RESOURCES_HAVE_ONLY_FINAL_FIELDS);
        return rules.entrySet().stream().map(rule -> Named.of(rule.getKey(), rule.getValue()));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void the_code_obeys(ArchRule rule) {
        rule.allowEmptyShould(true).check(CODE);
    }

    /** No other header may grant rights. Class files do not show who uses a constant, so the test reads the sources. */
    @Test
    void only_the_checks_of_callers_and_peers_read_credentials() throws IOException {
        Pattern credentials = Pattern.compile("\"Authorization\"|[.]AUTHORIZATION|[.]Authorization");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/rollcall/server"))) {
            List<String> reading = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().matches(".*/server/(cli|platform/(?!http/)[^/]+)/.*")
                        && credentials.matcher(Files.readString(file)).find()) {
                    reading.add(file.getFileName().toString());
                }
            }
            assertThat(reading)
                    .containsExactlyInAnyOrder(
                            "AccessFilter.java",
                            "AccessJournal.java",
                            "HttpCallers.java",
                            "NamingCalls.java",
                            "PeerResource.java",
                            // These send credentials.
                            "HttpEurekaTransport.java",
                            "HttpPeerTransport.java",
                            "KubernetesReader.java",
                            "OutgoingSession.java",
                            "ProviderCalls.java",
                            "PeerHeaders.java");
        }
    }

    /** The check is coarse: it passes a class that has any system test. */
    @Test
    void no_test_of_the_first_level_waits_a_fixed_time_or_has_a_time_limit_of_its_own() throws IOException {
        Pattern realTime = Pattern.compile(
                "[.](sleep|parkNanos|with\\w+Delay)[(]|Eventually[.]pass[(]|LocalNode[.]inRealTime|@Timeout[(]");
        List<Path> tests = new ArrayList<>();
        for (String module : List.of("client", "client/spring", "replication", "raft", "server", "benchmarks")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
                files.filter(file -> file.toString().endsWith("Test.java")).forEach(tests::add);
            }
        }
        assertThat(tests).hasSizeGreaterThan(300).allSatisfy(file -> {
            String source = Files.readString(file);
            assertThat(source.contains("@Tag(\"system\")")
                            || !realTime.matcher(source).find())
                    .as("%s keeps to the rules of docs/internals/testing.md", file)
                    .isTrue();
        });
    }

    /** All other tests of the first level connect their nodes with {@code VirtualCluster}. */
    @Test
    void only_tests_of_the_peers_http_tls_and_handshake_reach_peers_over_sockets() throws IOException {
        Pattern namesPeers = Pattern.compile("\"peers=(?!\"[)])|(?<!contains[(])\"peers\",");
        Pattern systemLevel = Pattern.compile("(?m)^@Tag[(]\"system|class \\w+IT |[.]inRealTime[(]");
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                if (source.contains("LocalNode")
                        && !file.endsWith("ArchitectureTest.java")
                        && namesPeers.matcher(source).find()
                        && !systemLevel.matcher(source).find()) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        assertThat(found)
                .containsExactlyInAnyOrder(
                        // The fixture itself, whose addresses lead into the network in memory.
                        "VirtualNode.java",
                        // A virtual node whose `peers` setting yields no address.
                        "StartWithoutAddressesTest.java",
                        // HTTP: path prefixes, broken answers and status 503.
                        "ContextPathTest.java",
                        "OddCluster.java",
                        "ReadinessTest.java",
                        // TLS.
                        "ClusterOverTlsTest.java",
                        // The handshake: wrong secrets, older releases, and nodes with an access file.
                        "ClusterTest.java",
                        "OlderPeersTest.java",
                        "PeerCheckTest.java",
                        "SecuredNodesTest.java");
    }

    @Test
    void all_modules_are_looked_at() {
        assertThat(CODE.contain("io.rollcall.client.loop.ThreadLoop")).isTrue();
        assertThat(CODE.contain("io.rollcall.replication.replica.Replica")).isTrue();
        assertThat(CODE.contain("io.rollcall.server.platform.http.HttpServer")).isTrue();
        assertThat(CODE.containPackage("io.rollcall.raft")).isTrue();
        assertThat(CODE.containPackage("io.rollcall.server.planted")).isFalse();
    }

    private static void assertRejected(ArchRule rule, String... planted) {
        EvaluationResult result = rule.evaluate(PLANTED);
        String report = result.getFailureReport().toString();
        for (String name : planted) {
            assertThat(report).as("%s against %s", name, rule.getDescription()).contains(name);
        }
        assertThat(result.hasViolation()).isTrue();
    }

    /** Rules, each with classes that it must reject. */
    static Stream<Arguments> planted() {
        return Stream.of(
                of(staysWithin("client"), "client.planted.UsesAReplica", "client.planted.UsesALibrary"),
                of(staysWithin("replication"), "replication.planted.UsesTheServer", "replication.planted.UsesRaft"),
                of(staysWithin("raft"), "raft.planted.UsesReplication"),
                of(ONLY_THE_TRANSPORT_USES_THE_TRANSPORT_OF_RATIS, "raft.planted.UsesTheAppender"),
                of(NOTHING_BELOW_KNOWS_THE_SERVER, "replication.planted.UsesTheServer"),
                of(
                        REPLICATION_STARTS_NOTHING_AND_SPEAKS_NO_HTTP,
                        "replication.planted.StartsAThread",
                        "replication.planted.SpeaksHttp"),
                of(noCyclesIn(CYCLE), CYCLE + ".one.One", CYCLE + ".two.Two", CYCLE + ".Root", CYCLE + ".below.Below"),
                of(
                        CompositeArchRule.of(noCyclesAtAnyDepth(PLANTED.getPackage("io.rollcall.server"))),
                        CYCLE + ".one.One"),
                of(independentPackagesIn(CYCLE), CYCLE + ".one.One", CYCLE + ".two.Two"),
                of(usesOnlyFeatures(CYCLE + ".one", CYCLE), CYCLE + ".two.Two"),
                of(importsOnlyEarlier(CYCLE, List.of("one", "two")), "<" + CYCLE + ".one.One."),
                of(
                        readsOnlyThroughTheReader("io.rollcall.server.planted"),
                        "BypassesTheReader.own",
                        "BypassesTheReader.remotes"),
                of(asksNoLeaseForTheMode("io.rollcall.server.planted"), "BypassesTheReader.isPersistent"),
                of(knowsNoHttpServer("io.rollcall.server", List.of("planted")), "CountingResource"),
                of(EVERY_PACKAGE_IS_NULL_MARKED, "planted.cycle.one.One"),
                of(RESOURCES_HAVE_ONLY_FINAL_FIELDS, "CountingResource.requests"));
    }

    private static Arguments of(ArchRule rule, String... planted) {
        return Arguments.of(rule, planted);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("planted")
    void each_rule_rejects_the_classes_planted_against_it(ArchRule rule, String... planted) {
        assertRejected(rule, planted);
    }

    @Test
    void an_import_of_a_package_above_is_rejected_and_a_package_that_is_not_listed() {
        ArchRule rule = importsOnlyBelow(CYCLE, List.of("", "one", "two"));
        assertRejected(rule, CYCLE + ".two.Two", CYCLE + ".below.Below is in none");
        assertThat(rule.evaluate(PLANTED).getFailureReport().toString())
                .doesNotContain("Method <" + CYCLE + ".one.One");
    }

    @Test
    void every_ambient_call_is_rejected() {
        ArchRule rule = TIME_CHANCE_AND_THREADS_COME_IN_AT_ONE_PLACE;
        String report = rule.evaluate(PLANTED).getFailureReport().toString();
        long methods = 0;
        for (var method : PLANTED.get("io.rollcall.server.planted.Ambient").getMethods()) {
            boolean allowed = method.getName().startsWith("allowed");
            assertThat(report.contains("Ambient." + method.getName() + "("))
                    .as(method.getName())
                    .isNotEqualTo(allowed);
            methods++;
        }
        assertThat(methods).isGreaterThan(20);
    }

    @Test
    void the_workers_may_create_threads_but_read_no_clock() {
        ArchRule rule = makesThreadsAndNothingElse("io.rollcall.server.planted.Ambient");
        assertRejected(rule, "Ambient.nanoTime");
        assertThat(rule.evaluate(PLANTED).getFailureReport().toString()).doesNotContain("Ambient.newThread");
    }

    @Test
    void the_exempt_classes_of_the_client_would_break_the_rule() {
        for (String exempt : List.of("loop.ThreadLoop", "internal.http.RealEnvironment")) {
            assertThat(makesThreadsAndNothingElse("io.rollcall.client." + exempt)
                            .evaluate(CODE)
                            .hasViolation())
                    .as(exempt)
                    .isTrue();
        }
    }

    @Test
    void names_that_say_nothing_are_rejected() {
        assertRejected(
                NAMES_SAY_WHAT_A_CLASS_IS,
                "NoNames$StringUtils",
                "NoNames$LeaseUtil",
                "NoNames$ConfigHelper",
                "NoNames$LeaseManager",
                "NoNames$StoreImpl",
                "NoNames$AbstractLease",
                "NoNames$BaseLease",
                "NoNames$LeaseHolder");
        assertThat(NAMES_SAY_WHAT_A_CLASS_IS
                        .evaluate(PLANTED)
                        .getFailureReport()
                        .toString())
                .doesNotContain("NoNames$Baseline", "NoNames$Abstraction");
    }
}
