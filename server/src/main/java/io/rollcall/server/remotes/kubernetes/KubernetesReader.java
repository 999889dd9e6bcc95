package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.tls.TokenFile;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.feature.ServerReader.Answer;
import io.rollcall.server.feature.ServerReader.Http;
import io.rollcall.server.feature.ServerReader.RefusedException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the namespaces of a Kubernetes API server. If a page fails, the whole reading fails, and the next one begins
 * at the first page. Only a refusal that may concern a single namespace leaves the others usable. A request that a busy
 * server refuses for a short time is repeated, because a reading of many namespaces would otherwise rarely end.
 *
 * <p>The reader polls, because a quiet watch looks like a dead one. It sends no {@code resourceVersion},
 * because the server could then answer from an outdated cache.
 */
public final class KubernetesReader {
    /** A wrong {@code Retry-After} must not outlast the copy. */
    private static final int MAX_PAUSE_SECONDS = 60;

    /** The longest {@code Retry-After} of a 429 for which a reading waits, and the most that it waits in all. */
    private static final int MAX_WAIT_SECONDS = 5;

    private static final int MAX_TOTAL_WAIT_SECONDS = 30;

    /** With a round trip of 200 ms, 50 namespaces then take under 3 s. */
    private static final int PARALLEL_REQUESTS = 8;

    /** A namespace gives 403 if it is deleted or lacks its Role, and 500 if a stored object cannot be decoded. */
    private static final Set<Integer> REFUSALS_OF_NAMESPACE = Set.of(403, 500);

    private final URI base;
    private final KubernetesSource source;
    private final Optional<TokenFile> tokenFile;
    private final Http http;
    private final LongSupplier nanos;
    private final Consumer<Duration> sleep;
    private final long maxBytes;
    private @Nullable Pause pause;

    /** The wait that a refusal has asked for with {@code Retry-After}. */
    private record Pause(RefusedException refusal, long endNanos) {}

    /**
     * Creates a reader.
     *
     * @param http unpacks gzip
     * @param maxBytes the size limit for one whole list
     */
    public KubernetesReader(
            URI base,
            KubernetesSource source,
            Optional<TokenFile> tokenFile,
            Http http,
            LongSupplier nanos,
            Consumer<Duration> sleep,
            long maxBytes) {
        this.base = base;
        this.source = source;
        this.tokenFile = tokenFile;
        this.http = http;
        this.nanos = nanos;
        this.sleep = sleep;
        this.maxBytes = maxBytes;
    }

    /** All lists, with a checksum of their items. {@code content} parses and maps them. */
    record Reading(long checksum, Supplier<MappedServices> content) {}

    /** Blocks. Throws {@link RefusedException} or {@link MalformedDocumentException}. */
    Reading read() {
        if (pause != null && nanos.getAsLong() - pause.endNanos < 0) {
            throw pause.refusal;
        }
        Optional<String> token = tokenFile.map(TokenFile::newest);
        List<NamespaceLists> all = source.namespaces().stream()
                .map(name -> new NamespaceLists(name, source.labels()))
                .toList();
        SortedMap<String, String> unread = fetch(all, token);
        List<ListPage> slices = new ArrayList<>();
        List<ListPage> services = new ArrayList<>();
        for (NamespaceLists lists : all) {
            if (lists.isComplete()) {
                slices.addAll(lists.slices);
                services.addAll(lists.services);
            }
        }
        CRC32C checksum = new CRC32C();
        slices.forEach(page -> page.addItemsTo(checksum));
        services.forEach(page -> page.addItemsTo(checksum));
        checksum.update(unread.toString().getBytes(StandardCharsets.UTF_8));
        return new Reading(
                checksum.getValue(),
                () -> new ServiceMapping(source, maxBytes)
                        .map(items(services, KubernetesService.class), items(slices, EndpointSlice.class), unread));
    }

    private record OpenRequest(NamespaceLists lists, Supplier<Answer> answer) {}

    /** Fills the lists, and returns the refusals by namespace. Throws if no namespace can be read. */
    private SortedMap<String, String> fetch(List<NamespaceLists> all, Optional<String> token) {
        SortedMap<String, String> unread = new TreeMap<>();
        Deque<NamespaceLists> waiting = new ArrayDeque<>(all);
        Deque<OpenRequest> open = new ArrayDeque<>();
        long secondsLeft = MAX_TOTAL_WAIT_SECONDS;
        while (!waiting.isEmpty() || !open.isEmpty()) {
            while (!waiting.isEmpty() && open.size() < PARALLEL_REQUESTS) {
                open.add(start(waiting.remove(), token));
            }
            OpenRequest oldest = open.remove();
            NamespaceLists lists = oldest.lists;
            Answer answer = oldest.answer.get();
            long wait = Math.max(1, retryAfterSeconds(answer).orElse(MAX_PAUSE_SECONDS));
            if (answer.status() == 200) {
                lists.add(answer.body());
                if (!lists.isComplete()) {
                    waiting.addFirst(lists);
                }
            } else if (answer.status() == 429 && wait <= Math.min(MAX_WAIT_SECONDS, secondsLeft)) {
                secondsLeft -= wait;
                sleep.accept(Duration.ofSeconds(wait));
                waiting.addFirst(lists);
            } else {
                RefusedException refusal = refusal(answer, lists.namespace, token);
                unread.put(lists.namespace, String.valueOf(refusal.getMessage()));
                if (unread.size() == all.size() || !REFUSALS_OF_NAMESPACE.contains(answer.status())) {
                    retryAfterSeconds(answer)
                            .ifPresent(seconds ->
                                    pause = new Pause(refusal, nanos.getAsLong() + TimeUnit.SECONDS.toNanos(seconds)));
                    throw refusal;
                }
            }
        }
        return unread;
    }

    private static <T> List<T> items(List<ListPage> pages, Class<T> type) {
        return pages.stream().flatMap(page -> page.items(type).stream()).toList();
    }

    private OpenRequest start(NamespaceLists lists, Optional<String> token) {
        OutgoingRequest request = OutgoingRequest.of("GET", base + lists.nextPath())
                .with(Map.of("Accept", "application/json", "Accept-Encoding", "gzip"))
                .with(token.map(text -> Map.of("Authorization", "Bearer " + text))
                        .orElse(Map.of()));
        return new OpenRequest(lists, http.start(request));
    }

    private RefusedException refusal(Answer answer, String namespace, Optional<String> token) {
        String message = message(answer.body());
        String shown =
                Excerpt.of(token.map(text -> message.replace(text, "***")).orElse(message), 400);
        return new RefusedException(
                answer.status(),
                "it responds with " + answer.status() + (shown.isEmpty() ? "" : " (" + shown + ")") + "; "
                        + remedy(answer.status(), namespace));
    }

    private static OptionalLong retryAfterSeconds(Answer answer) {
        String text = answer.headers().getOrDefault("Retry-After", "");
        return text.matches("[0-9]{1,18}")
                ? OptionalLong.of(Math.min(MAX_PAUSE_SECONDS, Long.parseLong(text)))
                : OptionalLong.empty();
    }

    /** Returns the message of a Kubernetes Status, or an empty text for any other body. */
    private static String message(byte[] body) {
        try {
            return Json.<JsonNode>readObject(body, ListPage.MAPPER::readTree)
                    .path("message")
                    .asText("");
        } catch (MalformedDocumentException noStatus) {
            return "";
        }
    }

    private String remedy(int status, String namespace) {
        if ((status == 401 || status == 403) && source.tokenFile().isEmpty()) {
            return "add token-file= with the token of a service account";
        }
        return switch (status) {
            case 400 ->
                "http".equals(base.getScheme()) ? "try https in place of http, and check label=" : "check label=";
            case 401 -> "the token in " + source.tokenFile().orElseThrow() + " is wrong or has expired";
            case 403 ->
                (namespace.equals(KubernetesSource.ALL)
                                ? "the account needs a ClusterRole to list services and endpointslices"
                                : "the account needs a Role to list services and endpointslices in the namespace "
                                        + namespace)
                        + ", which the chart's value kubernetesRemote.namespaces grants";
            case 404 -> "use the URL of a Kubernetes API server that has discovery.k8s.io/v1";
            case 410 -> "the list has expired between two pages, so the next reading begins again";
            case 429, 503 -> "it is starting, or overloaded";
            default ->
                status / 100 == 3 ? "redirects are not followed; use the URL of the server itself" : "its log says why";
        };
    }
}
