package io.rollcall.server.system.clients;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** An application that makes trouble for its client. It ends normally once renewals and updates have gone on. */
final class TroubledApplication {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Longer than a renewal interval and the time-out of a request. */
    private static final long FULL_HEAP_NANOS = Duration.ofSeconds(4).toNanos();

    private static volatile Object @Nullable [] ballast;

    enum Trouble {
        BUSY_COMMON_POOL,
        THROWING_LOGGER,
        FULL_HEAP
    }

    private TroubledApplication() {}

    /** Takes the trouble, the URL of a closed port and that of a node. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        // A full heap kills threads of the client. Awaitility would otherwise catch their errors later, and rethrow
        // them here.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Trouble trouble = Trouble.valueOf(arguments[0]);
        if (trouble == Trouble.BUSY_COMMON_POOL) {
            occupyCommonPool();
        } else if (trouble == Trouble.THROWING_LOGGER) {
            breakStandardError();
        }
        String app = trouble.name();
        ClientSettings settings = ClientSettings.builder()
                .server(arguments[1])
                .serverOfZone("far", arguments[2])
                .requestTimeout(Duration.ofSeconds(2))
                .instance(Instance.of(app, "one", "localhost", "127.0.0.1", new Port(8080, true))
                        .withLease(new LeaseTerms(1, 90)))
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            client.awaitReady(LIMIT);
            awaitRenewalAndUpdate(client, app, "first");
            if (trouble == Trouble.FULL_HEAP) {
                closeOneConnection(URI.create(arguments[2]));
                fillHeap();
                awaitRenewalAndUpdate(client, app, "second");
            }
        }
    }

    private static void awaitRenewalAndUpdate(RegistryClient client, String app, String mark) {
        long before = client.counts().renewals();
        Eventually.until("renewals", () -> client.counts().renewals() > before + 1);
        client.changeMetadata(Map.of(mark, "true"), LIMIT);
        Eventually.until(
                "the update",
                () -> client.application(app).stream()
                        .anyMatch(own -> own.metadata().containsKey(mark)));
    }

    private static void occupyCommonPool() throws InterruptedException {
        int threads = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch occupied = new CountDownLatch(threads);
        for (int i = 0; i < threads; i++) {
            ForkJoinPool.commonPool().execute(() -> {
                occupied.countDown();
                new Semaphore(0).acquireUninterruptibly();
            });
        }
        occupied.await();
    }

    /** The logger slf4j-simple writes there. */
    private static void breakStandardError() {
        System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                throw new LinkageError("planted");
            }
        });
    }

    /**
     * Java initializes some of its own classes when it first closes a connection. If the heap is full at that moment, no
     * code in the JVM can ever close a socket again. A real application has closed connections before.
     */
    private static void closeOneConnection(URI node) throws IOException {
        SocketChannel.open(new InetSocketAddress(node.getHost(), node.getPort()))
                .close();
    }

    private static void fillHeap() {
        long end = System.nanoTime() + FULL_HEAP_NANOS;
        int size = 1 << 16;
        while (System.nanoTime() - end < 0) {
            try {
                ballast = new Object[] {ballast, new byte[size]};
            } catch (OutOfMemoryError full) {
                size /= 16;
            }
        }
        ballast = null;
    }
}
