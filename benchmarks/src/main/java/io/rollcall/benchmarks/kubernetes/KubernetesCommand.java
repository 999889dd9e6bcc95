package io.rollcall.benchmarks.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Measures the CPU time of a whole node that polls an unchanged Kubernetes namespace, with TLS and gzip. */
public final class KubernetesCommand {
    private final KubernetesSettings settings;
    private final byte[] services;
    private final byte[] slices;
    private final AtomicInteger readings = new AtomicInteger();

    /** The flags. {@code pods} is for each Service. {@code warmUp} counts readings, and {@code readings} is for each round. */
    public record KubernetesSettings(
            @Default("500") int services,
            @Default("10") int pods,
            @Default("60") int warmUp,
            @Default("5") int rounds,
            @Default("20") int readings,
            @Default("server/target/rollcall.jar") Path server,
            @Default("benchmarks/results") Path out) {}

    private KubernetesCommand(KubernetesSettings settings) {
        this.settings = settings;
        services = Gzip.pack(SampleLists.services(settings.services()));
        slices = Gzip.pack(SampleLists.slices(settings.services(), settings.pods()));
    }

    public static void run(String[] arguments) throws IOException, GeneralSecurityException {
        KubernetesSettings settings = Flags.read(KubernetesSettings.class, List.of(arguments), Map.of());
        KubernetesCommand command = new KubernetesCommand(settings);
        TableReport report = TableReport.begin("kubernetes", arguments);
        Path folder = Files.createTempDirectory("rollcall-benchmark-");
        TestAuthority authority = TestAuthority.create(folder, "kubernetes");
        Path token = Files.writeString(folder.resolve("token"), "any");
        try (JdkServer api = new JdkServer(
                        new HttpsConfigurator(authority.issue("api").serving()), command::answer);
                Server node = Server.rollcall(
                        settings.server(),
                        StartScript.flags(settings.server(), List.of("-Xmx512m")),
                        "--remotes=pods=kubernetes https://127.0.0.1:" + api.port() + " namespace=shop token-file="
                                + token + " trusted-file=" + authority.certificate(),
                        "--fallback=public=+pods",
                        "--remotes-poll=200ms",
                        "--data-dir=" + folder.resolve("data"))) {
            command.measure(node, report);
            report.write(Files.createDirectories(settings.out()).resolve("kubernetes.json"));
        } finally {
            Disk.remove(folder);
        }
    }

    /** Sends each list as one page. */
    private void answer(HttpExchange exchange) throws IOException {
        boolean isServices = exchange.getRequestURI().getPath().endsWith("/services");
        exchange.getResponseHeaders().add("Content-Encoding", "gzip");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(isServices ? services : slices);
        if (isServices) {
            readings.incrementAndGet();
        }
    }

    private void measure(Server node, TableReport report) throws IOException {
        int endpoints = settings.services() * settings.pods();
        node.awaitShown(endpoints);
        HttpTarget http = HttpTarget.at(node.port());
        String since = http.json("/api/v1/watch").required("token").asText();
        awaitReadings(settings.warmUp());
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            long before = node.cpuMillis();
            awaitReadings(settings.readings());
            millis.add((double) (node.cpuMillis() - before) / settings.readings());
        }
        int events = http.json("/api/v1/watch?wait=1s&since=" + since)
                .required("changes")
                .size();
        Table table = report.table("An unchanged reading", "Services", "endpoints", "MB of JSON", "CPU ms", "events");
        double megabytes = (Gzip.unpack(services).length + Gzip.unpack(slices).length) / 1e6;
        table.row(settings.services(), endpoints, megabytes, Spread.of(millis).text(), events);
        table.print();
        Figures.say("Load average: %.1f", Figures.loadAverage());
    }

    private void awaitReadings(int more) throws IOException {
        int goal = readings.get() + more;
        Pace.await(
                more + " readings", Duration.ofSeconds(5L * more), Duration.ofMillis(10), () -> readings.get() >= goal);
    }
}
