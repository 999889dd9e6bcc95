package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.eureka.EurekaTransport.RegistryCopy;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.platform.http.outgoing.Received;
import io.rollcall.server.registry.ReservedMetadata;
import io.rollcall.server.registry.compose.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the full registry of a Eureka server. The answer may have hundreds of megabytes, a tenth of that with gzip. It
 * is therefore parsed while it arrives, on a thread that blocks.
 */
record RegistryDownload(PeerHttpClient client, Executor reading, Duration headWithin) {
    private static final Logger log = LoggerFactory.getLogger(RegistryDownload.class);

    private static final Duration WITHIN = Duration.ofSeconds(60);
    static final Duration HEAD_WITHIN = Duration.ofSeconds(10);
    /** Limit for the body, before and after decompression; enough for about 300,000 instances. */
    private static final long MAX_BYTES = 512L << 20;

    void start(URI from, Map<String, String> headers, Consumer<RegistryCopy> whenDone) {
        Consumer<RegistryCopy> once = PeerHttpClient.once(whenDone);
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(from).timeout(headWithin);
            headers.forEach(request::header);
            AtomicReference<@Nullable InputStream> open = new AtomicReference<>();
            CompletableFuture<Received<InputStream>> exchange =
                    Received.from(client.http(), request.build(), HttpResponse.BodyHandlers.ofInputStream());
            Loop.Timer cutOff = client.loop().after(WITHIN, () -> {
                exchange.cancel(true);
                close(open.get());
                once.accept(RegistryCopy.failed("no whole answer within " + WITHIN.toSeconds() + " s"));
            });
            var unused = exchange.handleAsync(
                    (response, failure) -> {
                        try {
                            if (response == null) {
                                once.accept(RegistryCopy.failed(
                                        HttpFailure.of(failure).why()));
                            } else {
                                open.set(response.body());
                                once.accept(read(response));
                            }
                        } finally {
                            cutOff.cancel();
                        }
                        return null;
                    },
                    reading);
        } catch (IllegalArgumentException | RejectedExecutionException unsendable) {
            once.accept(RegistryCopy.failed("cannot be asked: " + unsendable.getMessage()));
        }
    }

    private static void close(@Nullable InputStream open) {
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException already) {
            log.debug("a connection to a Eureka server was closed already", already);
        }
    }

    private static RegistryCopy read(Received<InputStream> response) {
        LimitedInputStream body = new LimitedInputStream(response.body(), MAX_BYTES);
        try (InputStream in = body) {
            if (response.statusCode() != 200) {
                return RegistryCopy.failed("it answers " + response.statusCode() + " to apps/: "
                        + HttpEurekaTransport.explained(response.statusCode()));
            }
            boolean packed = response.headers()
                    .firstValue("Content-Encoding")
                    .filter("gzip"::equalsIgnoreCase)
                    .isPresent();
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
                    "its answer to apps/ cannot be read: " + Excerpt.of(String.valueOf(broken.getMessage()), 200));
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
