package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.eureka.EurekaReply;
import io.rollcall.replication.eureka.EurekaTransport;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.http.outgoing.PackedBody;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Sends the same requests as another Eureka server. Limits the time and the size of answers. */
final class HttpEurekaTransport implements EurekaTransport {
    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private final Executor io;
    private final PeerHttpClient client;
    private final RegistryDownload download;
    private final Function<LiveInstance, byte[]> entity;
    private final Optional<String> credentials;
    private final String ownAddress;

    /** @param credentials {@code user:password} for servers whose address has none */
    HttpEurekaTransport(
            Environment environment,
            Loop loop,
            Optional<SSLContext> tls,
            Function<LiveInstance, byte[]> entity,
            Optional<String> credentials,
            String ownAddress) {
        this.io = environment.threads("eureka-io", 2);
        this.client = new PeerHttpClient(environment, loop, tls);
        this.download = new RegistryDownload(client);
        this.entity = entity;
        this.credentials = credentials;
        this.ownAddress = ownAddress;
    }

    @Override
    public void send(PeerAddress to, List<EurekaItem> batch, Consumer<Sent> whenDone) {
        try {
            io.execute(() -> {
                byte[] body = BatchJson.write(batch, entity);
                Map<String, String> headers = headers(to);
                headers.put("Content-Type", "application/json");
                URI uri = URI.create(to.address() + "peerreplication/batch/");
                Supplier<OutgoingRequest> request = () -> new OutgoingRequest("POST", uri, headers, body);
                client.send(uri, request, WITHIN, MAX_ANSWER_BYTES, result -> {
                    long received = result instanceof PeerHttpClient.Answer answer
                            ? answer.body().bytes().length
                            : 0;
                    whenDone.accept(new Sent(reply(result), body.length, received));
                });
            });
        } catch (RejectedExecutionException ending) {
            whenDone.accept(new Sent(new EurekaReply.Unreachable("this node is ending"), 0, 0));
        }
    }

    @Override
    public void read(PeerAddress from, Consumer<RegistryCopy> whenDone) {
        download.start(OutgoingRequest.of("GET", from.address() + "apps/").with(headers(from)), whenDone);
    }

    private Map<String, String> headers(PeerAddress to) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Accept", "application/json");
        headers.put("Accept-Encoding", "gzip");
        headers.put("DiscoveryIdentity-Name", "DefaultServer");
        headers.put("DiscoveryIdentity-Version", "1.0");
        headers.put("DiscoveryIdentity-Id", ownAddress);
        to.userInfo()
                .or(() -> credentials)
                .ifPresent(secret -> headers.put("Authorization", CredentialsFile.basic(secret)));
        return headers;
    }

    private static EurekaReply reply(PeerHttpClient.Result result) {
        if (result instanceof PeerHttpClient.Failed failed) {
            HttpFailure failure = failed.failure();
            return failure.cause() == HttpFailure.Cause.ANSWER_TIMEOUT
                    ? new EurekaReply.Congested(failure.why())
                    : new EurekaReply.Unreachable(failure.why());
        }
        PeerHttpClient.Answer answer = (PeerHttpClient.Answer) result;
        if (answer.status() == 503) {
            return new EurekaReply.Congested("it says 503: it has too much to do");
        }
        if (answer.status() < 200 || answer.status() >= 300) {
            return new EurekaReply.Refused(answer.status(), explained(answer.status()) + quoted(answer.body()));
        }
        try {
            return new EurekaReply.Accepted(BatchJson.readResults(answer.body().unpacked(MAX_ANSWER_BYTES)));
        } catch (MalformedDocumentException | IOException broken) {
            return new EurekaReply.Garbled(Excerpt.of(String.valueOf(broken.getMessage()), 200));
        }
    }

    static String explained(int status) {
        return switch (status) {
            case 401 ->
                "it asks for credentials: put user:password@ into its address, or use eureka-peers-credentials-file";
            case 403 -> "it does not let this node in";
            case 404 -> "there is no Eureka server at this path: does its address end as its clients have it?";
            case 301, 302, 303, 307, 308 -> "it leads elsewhere: put its own address into eureka-peers";
            default -> "it failed";
        };
    }

    private static String quoted(PackedBody body) {
        String said =
                body.encoding().isEmpty() ? Excerpt.of(new String(body.bytes(), StandardCharsets.UTF_8), 100) : "";
        return said.isBlank() ? "" : " (it says: " + said + ")";
    }
}
