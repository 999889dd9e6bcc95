package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.tls.TokenFile;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.feature.ServerReader.Answer;
import io.rollcall.server.feature.ServerReader.Content;
import io.rollcall.server.feature.ServerReader.Http;
import io.rollcall.server.feature.ServerReader.RefusedException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the namespaces of a Kubernetes API server. If any page fails, the whole reading fails, and the next one begins
 * at the first page.
 *
 * <p>The reader polls, because a quiet watch looks like a dead one. It sends no {@code resourceVersion},
 * because the server could then answer from an outdated cache.
 */
public final class KubernetesReader {
    private static final int PAGE_SIZE = 500;

    /** A wrong {@code Retry-After} must not outlast the copy. */
    private static final int MAX_PAUSE_SECONDS = 60;

    private static final int MAX_REASONS = 8;

    private final URI base;
    private final KubernetesSource source;
    private final Optional<TokenFile> tokenFile;
    private final Http http;
    private final LongSupplier nanos;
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
            long maxBytes) {
        this.base = base;
        this.source = source;
        this.tokenFile = tokenFile;
        this.http = http;
        this.nanos = nanos;
        this.maxBytes = maxBytes;
    }

    /** Both lists, with a checksum of their items. {@code content} parses and maps them. */
    record Reading(long checksum, Supplier<Content> content) {}

    /** Blocks. Throws {@link RefusedException} or {@link MalformedDocumentException}. */
    Reading read() {
        if (pause != null && nanos.getAsLong() - pause.endNanos < 0) {
            throw pause.refusal;
        }
        Optional<String> token = tokenFile.map(TokenFile::newest);
        List<ListPage> slices = new ArrayList<>();
        List<ListPage> services = new ArrayList<>();
        for (String namespace : source.namespaces()) {
            // In this order, no slice is newer than its Service. The choice of a renamed port relies on that.
            slices.addAll(
                    list(url("apis/discovery.k8s.io/v1", namespace, "endpointslices"), "EndpointSliceList", token));
            services.addAll(list(url("api/v1", namespace, "services"), "ServiceList", token));
        }
        CRC32C checksum = new CRC32C();
        slices.forEach(page -> page.addItemsTo(checksum));
        services.forEach(page -> page.addItemsTo(checksum));
        return new Reading(checksum.getValue(), () -> new ServiceMapping(source, maxBytes)
                .map(items(services, KubernetesService::new), items(slices, EndpointSlice::new)));
    }

    private static <T> List<T> items(List<ListPage> pages, Json.Reading<T> item) {
        return pages.stream().flatMap(page -> page.items(item).stream()).toList();
    }

    /** The selector fits both lists, because slices inherit the labels of their Service. */
    private String url(String api, String namespace, String resource) {
        return base + api + (namespace.equals(KubernetesSource.ALL) ? "" : "/namespaces/" + namespace) + "/" + resource
                + "?limit=" + PAGE_SIZE + parameter("labelSelector", String.join(",", source.labels()));
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private List<ListPage> list(String url, String kind, Optional<String> token) {
        List<ListPage> pages = new ArrayList<>();
        String next = "";
        do {
            ListPage page = new ListPage(get(url + parameter("continue", next), token), kind);
            if (!next.isEmpty() && next.equals(page.next())) {
                throw new MalformedDocumentException("it repeats a page of its " + kind);
            }
            pages.add(page);
            next = page.next();
        } while (!next.isEmpty());
        return pages;
    }

    private byte[] get(String url, Optional<String> token) {
        OutgoingRequest request = OutgoingRequest.of("GET", url)
                .with(Map.of("Accept", "application/json", "Accept-Encoding", "gzip"))
                .with(token.map(text -> Map.of("Authorization", "Bearer " + text))
                        .orElse(Map.of()));
        Answer answer = http.start(request).get();
        if (answer.status() == 200) {
            return answer.body();
        }
        String message = message(answer.body());
        String shown =
                Excerpt.of(token.map(text -> message.replace(text, "***")).orElse(message), 400);
        var refusal = new RefusedException(
                answer.status(),
                "it answers " + answer.status() + (shown.isEmpty() ? "" : " (" + shown + ")") + "; "
                        + remedy(answer.status()));
        String retryAfter = answer.headers().getOrDefault("Retry-After", "");
        if (retryAfter.matches("[0-9]{1,18}")) {
            long seconds = Math.min(MAX_PAUSE_SECONDS, Long.parseLong(retryAfter));
            pause = new Pause(refusal, nanos.getAsLong() + TimeUnit.SECONDS.toNanos(seconds));
        }
        throw refusal;
    }

    /** Returns the message of a Kubernetes Status, or an empty text for any other body. */
    private static String message(byte[] body) {
        try {
            return Json.readObject(body, json -> {
                StringBuilder message = new StringBuilder();
                JsonValues.field(json, "message", () -> message.append(Json.text(json)));
                return message.toString();
            });
        } catch (MalformedDocumentException noStatus) {
            return "";
        }
    }

    private String remedy(int status) {
        if ((status == 401 || status == 403) && source.tokenFile().isEmpty()) {
            return "add token-file= with the token of a service account";
        }
        return switch (status) {
            case 400 ->
                "http".equals(base.getScheme()) ? "try https in place of http, and check label=" : "check label=";
            case 401 -> "the token in " + source.tokenFile().orElseThrow() + " is wrong or has expired";
            case 403 ->
                "the account needs a Role to list services and endpointslices in the namespace "
                        + String.join(", ", source.namespaces())
                        + ", which the chart's value kubernetesRemote.namespaces grants";
            case 404 -> "use the URL of a Kubernetes API server that has discovery.k8s.io/v1";
            case 410 -> "the list has expired between two pages, so the next reading begins again";
            case 429, 503 -> "it is starting, or overloaded";
            default ->
                status / 100 == 3 ? "redirects are not followed; use the URL of the server itself" : "its log says why";
        };
    }

    /** Returns a sentence about what a reading lacks, or an empty text. */
    static String note(Content content) {
        if (content.unusable().isEmpty()) {
            // With cluster-wide rights, a misspelled namespace gives an empty list and no error.
            return content.applications().isEmpty() ? "No Service has an endpoint. Check namespace= and label=." : "";
        }
        Map<String, List<UnusableInstance>> byReason = content.unusable().stream()
                .collect(Collectors.groupingBy(UnusableInstance::reason, TreeMap::new, Collectors.toList()));
        return byReason.values().stream()
                .limit(MAX_REASONS)
                .map(same -> same.get(0).id() + (same.size() > 1 ? " and " + (same.size() - 1) + " more" : "") + " ("
                        + same.get(0).reason() + ")")
                .collect(Collectors.joining(
                        ", ",
                        "Services that are left out: " + content.unusable().size() + ", such as ",
                        "."));
    }
}
