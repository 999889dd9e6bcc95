package io.rollcall.server.system.proxies;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** An application on three hosts, at a node of its own, and the program {@code deploy} that installs a release there. */
final class Rollout implements AutoCloseable {
    private static final String SUBNET = "127.0.1.";
    private static final Duration CRASH_AFTER = Duration.ofSeconds(5);

    final Shell shell;

    private final Path folder;
    private final ClientKind client;
    private final int port = Ports.free();
    private final int nacosPort = Ports.freePair(1_000);
    private final RollcallProcess node;
    private final Map<String, Runnable> running = new ConcurrentHashMap<>();

    Rollout(Path folder, ClientKind client) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.client = client;
        // There are no callers, so the delay does not matter.
        node = new RollcallProcess("maintenance.delay=1s", "nacos.port=" + nacosPort)
                .in(folder)
                .started();
        shell = new Shell(folder);
        shell.environment.put("ROLLCALL_AT", node.url());
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("deploy"), """
            #!/bin/sh
            touch "%1$s/wanted-$1"
            while [ -e "%1$s/wanted-$1" ]; do sleep 0.1; done
            """.formatted(folder)),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        for (int host = 1; host <= 3; host++) {
            InstanceBody old = InstanceBody.of(place(host).instance().withLease(new LeaseTerms(30, 900)));
            node.post("/eureka/apps/ORDERS", old.json()).expect(204);
        }
    }

    private ClientKind.Place place(int host) {
        return new ClientKind.Place(folder, node, HttpTarget.at(nacosPort), "orders", SUBNET + host, port);
    }

    /** What a script has done. */
    record Result(int exitCode, List<Integer> deployed, String output) {}

    /**
     * Runs a script for the hosts web-1 to web-3.
     *
     * @param crashing the hosts on which the new process crashes, 5 s after the node has listed it
     */
    Result run(String script, List<Integer> crashing) throws IOException, URISyntaxException {
        TestProcess process = shell.start(script.replace("web-", SUBNET));
        List<Integer> deployed = new ArrayList<>();
        while (true) {
            Eventually.until("the script deploys or ends", () -> !process.isAlive() || wanted() > 0);
            int host = wanted();
            if (host == 0) {
                return new Result(process.awaitEnd(Eventually.PATIENCE), deployed, process.output());
            }
            deploy(place(host), crashing.contains(host));
            deployed.add(host);
            Files.delete(folder.resolve("wanted-" + SUBNET + host));
        }
    }

    private int wanted() {
        for (int host = 1; host <= 3; host++) {
            if (Files.exists(folder.resolve("wanted-" + SUBNET + host))) {
                return host;
            }
        }
        return 0;
    }

    private void deploy(ClientKind.Place at, boolean crashes) throws IOException, URISyntaxException {
        kill(at.host());
        node.delete("/eureka/apps/ORDERS/" + at.host());
        running.put(at.host(), client.start(at));
        Eventually.until(
                "the release is listed",
                () -> node.json("/eureka/apps/ORDERS")
                        .findValuesAsText("ipAddr")
                        .contains(at.host()));
        if (crashes) {
            CompletableFuture.delayedExecutor(CRASH_AFTER.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> kill(at.host()));
        }
    }

    private void kill(String host) {
        Runnable kill = running.remove(host);
        if (kill != null) {
            kill.run();
        }
    }

    /** The last numbers of the hosts that get calls. */
    List<String> up() {
        return node.json("/eureka/apps/ORDERS").findParents("ipAddr").stream()
                .filter(each -> each.path("status").asText().equals("UP"))
                .map(each -> each.path("ipAddr").asText().replace(SUBNET, ""))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        try (node;
                shell) {
            running.keySet().forEach(this::kill);
            System.out.println(shell.outputs());
        }
    }
}
