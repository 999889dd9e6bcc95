package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The command lines and requests in which Rollcall and Consul differ. All nodes listen on the loopback address. */
sealed interface Product {
    /** Returns the command of one node. All nodes of a cluster keep their files below {@code folder}. */
    ProcessBuilder node(Member own, List<Member> all, Path folder) throws IOException;

    /** Returns the command that lists the applications. */
    ProcessBuilder list(Member at);

    /** A path that answers 200 once the node is ready. */
    String readyPath();

    LoadRequest registerDurably(Instance instance);

    String domain();

    /** Waits for the class archive that a first run builds in the background, if the product has one. */
    default void awaitArchive(String kind) throws IOException {}

    /** A node's name and ports. Only Consul gossips. */
    record Member(String name, int http, int dns, int raft, int gossip) {
        static List<Member> free(int count) {
            List<Integer> ports = Ports.free(4 * count);
            return IntStream.range(0, count)
                    .mapToObj(i -> new Member(
                            "n" + i,
                            ports.get(4 * i),
                            ports.get(4 * i + 1),
                            ports.get(4 * i + 2),
                            ports.get(4 * i + 3)))
                    .toList();
        }

        String url() {
            return "http://127.0.0.1:" + http;
        }
    }

    static LoadRequest request(String method, String path, String body) {
        String text = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
        return new LoadRequest(path, text.getBytes(StandardCharsets.UTF_8), 200);
    }

    /** The start script keeps its class archives in {@code cache}. */
    record Rollcall(Path script, Path cache, String jvmFlags) implements Product {
        @Override
        public ProcessBuilder node(Member own, List<Member> all, Path folder) throws IOException {
            List<String> arguments = new ArrayList<>(List.of(
                    "serve",
                    "--name=" + own.name,
                    "--port=" + own.http,
                    "--dns.port=" + own.dns,
                    "--dns.domain=" + domain(),
                    "--consul.enabled=true",
                    "--data-dir=" + folder.resolve(own.name)));
            if (all.size() > 1) {
                Path secret = folder.resolve("secret");
                if (!Files.exists(secret)) {
                    Files.writeString(secret, UUID.randomUUID() + "\n");
                }
                arguments.add("--cluster-secret-file=" + secret);
                arguments.add("--peers=" + all.stream().map(Member::url).collect(Collectors.joining(",")));
                arguments.add("--raft.members="
                        + all.stream()
                                .map(member -> member.name + "@127.0.0.1:" + member.raft)
                                .collect(Collectors.joining(",")));
            }
            return run(arguments);
        }

        @Override
        public ProcessBuilder list(Member at) {
            return run(List.of("ls", "--at", at.url()));
        }

        @Override
        public void awaitArchive(String kind) throws IOException {
            Pace.await("the class archive " + kind, Duration.ofMinutes(1), Duration.ofMillis(100), () -> {
                try (Stream<Path> files = Files.list(cache.resolve("rollcall"))) {
                    return files.anyMatch(file -> file.getFileName().toString().matches(kind + "-.*\\.jsa"));
                }
            });
        }

        private ProcessBuilder run(List<String> arguments) {
            ProcessBuilder program = new ProcessBuilder(new ArrayList<>(List.of(script.toString())));
            program.command().addAll(arguments);
            program.environment().put("JAVA_HOME", System.getProperty("java.home"));
            program.environment().put("XDG_CACHE_HOME", cache.toString());
            program.environment().put("ROLLCALL_JAVA_OPTS", "-Xmx256m " + jvmFlags);
            return program;
        }

        @Override
        public String readyPath() {
            return "/health/ready";
        }

        @Override
        public LoadRequest registerDurably(Instance instance) {
            return LoadRequest.registerPersistent(instance);
        }

        @Override
        public String domain() {
            return "rollcall";
        }
    }

    record Consul(String program) implements Product {
        @Override
        public ProcessBuilder node(Member own, List<Member> all, Path folder) throws IOException {
            String settings = String.format(
                    Locale.ROOT,
                    """
                    {"server": true, "node_name": "%s", "bootstrap_expect": %d, "retry_join": [%s],
                     "retry_interval": "200ms", "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1",
                     "disable_update_check": true, "log_level": "warn",
                     "ports": {"http": %d, "dns": %d, "server": %d, "serf_lan": %d, "serf_wan": -1, "grpc": -1}}
                    """,
                    own.name,
                    all.size(),
                    all.stream()
                            .filter(member -> !member.equals(own))
                            .map(member -> "\"127.0.0.1:" + member.gossip + "\"")
                            .collect(Collectors.joining(",")),
                    own.http,
                    own.dns,
                    own.raft,
                    own.gossip);
            Path file = Files.writeString(folder.resolve(own.name + ".json"), settings);
            return new ProcessBuilder(
                    program, "agent", "-config-file=" + file, "-data-dir=" + folder.resolve(own.name));
        }

        @Override
        public ProcessBuilder list(Member at) {
            return new ProcessBuilder(program, "catalog", "services", "-http-addr=" + at.url());
        }

        /** Consul answers it only with a leader. */
        @Override
        public String readyPath() {
            return "/v1/catalog/services";
        }

        @Override
        public LoadRequest registerDurably(Instance instance) {
            // Consul permits no dot in a key.
            String metadata = instance.metadata().entrySet().stream()
                    .map(entry -> "\"" + entry.getKey().replaceAll("[^\\w-]", "_") + "\":\"" + entry.getValue() + "\"")
                    .collect(Collectors.joining(","));
            String body = String.format(
                    "{\"Node\":\"%s\",\"Address\":\"%s\",\"Service\":{\"ID\":\"%s\",\"Service\":\"%s\",\"Port\":8080,\"Meta\":{%s}}}",
                    instance.id().replaceAll("[^A-Za-z0-9]", "-"),
                    instance.ipAddr(),
                    instance.id(),
                    instance.app().toLowerCase(Locale.ROOT),
                    metadata);
            return request("PUT", "/v1/catalog/register", body);
        }

        @Override
        public String domain() {
            return "consul";
        }
    }
}
