package io.rollcall.server.deploy.kubernetes;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A program that keeps an instance registered, reads the list of each pod, and writes persistent entries. It prints
 * {@code FAULT} for each read that lacks the instance.
 *
 * <p>After the input line {@code PODS STEP}, it checks that the first PODS pods have all acknowledged entries, and prints
 * {@code checked STEP}. The line {@code stop writing} ends the writes in the background.
 */
final class RegistryUser {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger number = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private final SecuredNode service;
    private final List<SecuredNode> pods;

    private RegistryUser(HttpClient http, String login) {
        service = new SecuredNode("https://rollcall.registry.svc:8761", http, login);
        pods = IntStream.range(0, 4)
                .mapToObj(i ->
                        new SecuredNode("https://rollcall-" + i + ".rollcall-nodes.registry.svc:8761", http, login))
                .toList();
    }

    public static void main(String[] arguments) throws Exception {
        Path trusted = Path.of("trusted.pem");
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TrustedFile.open(trusted).context(certificate -> true))
                .build();
        RegistryUser user =
                new RegistryUser(http, Files.readString(Path.of("ops")).strip());
        try (RegistryClient client = RegistryClient.start(ClientSettings.builder()
                .server(user.service.url())
                .trust(trusted)
                .instance(Instance.of("SHOP", "shop-1", "10.244.0.1", "10.244.0.1", new Port(8080, true)))
                .build())) {
            user.run(client);
        }
    }

    private void run(RegistryClient client) throws IOException {
        pods.subList(0, 3).forEach(pod -> pod.awaitListed(Set.of("shop-1")));
        Eventually.until("the client lists itself", () -> client.choose("SHOP").isPresent());
        try (BackgroundTasks tasks = new BackgroundTasks(pods.size() + 2)) {
            tasks.pausing(PAUSE, () -> count("the client", client.choose("SHOP").isPresent()));
            pods.forEach(pod -> tasks.pausing(PAUSE, () -> read(pod)));
            Runnable stopWriting = tasks.pausing(PAUSE.multipliedBy(2), this::write);
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.equals("exit"))
                    .forEach(line -> {
                        if (line.equals("stop writing")) {
                            stopWriting.run();
                        } else {
                            check(Integer.parseInt(line.substring(0, 1)), line.substring(2));
                        }
                    });
        }
    }

    /** A pod that is down or not ready gives no list. */
    private void read(SecuredNode pod) {
        var answer = pod.trySend("GET", "/eureka/apps/SHOP", "", TIMEOUT);
        if (answer.status() != 0 && answer.status() != 503) {
            count(
                    pod.origin(),
                    answer.isGood() && answer.json().findValuesAsText("status").equals(List.of("UP")));
        }
    }

    private void count(String reader, boolean hasInstance) {
        reads.incrementAndGet();
        if (!hasInstance) {
            System.out.println("FAULT: " + reader + " lacks the instance");
        }
    }

    private synchronized boolean write() {
        LedgerEntry entry = new LedgerEntry("entry-" + number.incrementAndGet(), 1);
        return entry.put(service, TIMEOUT).isGood() && acknowledged.add(entry.id());
    }

    private void check(int podCount, String step) {
        Eventually.until("a write succeeds", this::write);
        Set<String> entries = Set.copyOf(acknowledged);
        for (SecuredNode pod : pods.subList(0, podCount)) {
            pod.awaitListed(entries);
            read(pod);
        }
        System.out.println("checked " + step + ": " + entries.size() + " entries, " + reads + " reads");
    }
}
