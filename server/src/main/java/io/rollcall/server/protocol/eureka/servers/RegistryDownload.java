package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.internal.net.OpenAnswer;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.eureka.EurekaTransport.RegistryCopy;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.registry.ReservedMetadata;
import io.rollcall.server.registry.compose.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the full registry of a Eureka server. The answer may have hundreds of megabytes, a tenth of that with gzip. It
 * is therefore parsed while it arrives, on a thread that blocks.
 */
final class RegistryDownload {
    private static final Logger log = LoggerFactory.getLogger(RegistryDownload.class);

    private static final PeerHttpClient.Timeouts TIMEOUTS =
            new PeerHttpClient.Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(60));
    /** Limit for the body, before and after decompression; enough for about 300,000 instances. */
    private static final long MAX_BYTES = 512L << 20;

    private final PeerHttpClient client;

    /** One answer is parsed at a time, which limits the heap and the CPU that several servers take. */
    private final Semaphore parser = new Semaphore(1);

    RegistryDownload(PeerHttpClient client) {
        this.client = client;
    }

    void start(OutgoingRequest request, Consumer<RegistryCopy> whenDone) {
        client.send(
                request,
                TIMEOUTS,
                this::readInTurn,
                whenDone,
                failure -> whenDone.accept(RegistryCopy.failed(failure.why())));
    }

    private RegistryCopy readInTurn(OpenAnswer response) throws InterruptedException {
        parser.acquire();
        try {
            return read(response);
        } finally {
            parser.release();
        }
    }

    private static RegistryCopy read(OpenAnswer response) {
        LimitedInputStream body = new LimitedInputStream(response.body(), MAX_BYTES);
        try (InputStream in = body) {
            if (response.head().status() != 200) {
                return RegistryCopy.failed("it responds with " + response.head().status() + " to apps/: "
                        + HttpEurekaTransport.explained(response.head().status()));
            }
            boolean packed = response.head().header("Content-Encoding").equalsIgnoreCase("gzip");
            InputStream plain = packed ? new LimitedInputStream(new GzipInput(in, 65_536), MAX_BYTES) : in;
            List<RegisteredInstance> instances = EurekaJson.readApplications(plain).applications().stream()
                    .flatMap(application -> application.instances().stream())
                    .filter(RegistryDownload::isUsable)
                    .filter(listed -> !Origin.isMarked(listed.instance()))
                    .map(ReservedMetadata::withoutMarks)
                    .toList();
            return new RegistryCopy(instances, "", body.count());
        } catch (MalformedDocumentException | IOException broken) {
            return RegistryCopy.failed(
                    "its response to apps/ cannot be read: " + Excerpt.of(String.valueOf(broken.getMessage()), 200));
        }
    }

    static boolean isUsable(RegisteredInstance instance) {
        try {
            instance.key().requireAddressable();
            return true;
        } catch (InvalidInstanceException unusable) {
            log.warn("left an instance of a Eureka server out: {}", unusable.getMessage());
            return false;
        }
    }
}
