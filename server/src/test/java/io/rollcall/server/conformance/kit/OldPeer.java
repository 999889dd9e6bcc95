package io.rollcall.server.conformance.kit;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.extension.ResponseDefinitionTransformerV2;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import com.github.tomakehurst.wiremock.stubbing.ServeEvent;
import io.rollcall.server.conformance.kit.Item.Action;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TlsMock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A WireMock that plays an old Eureka server. By default it remembers registered instances and answers 404 for items
 * about others, as a real server does. Tests can set other answers and read the received batches.
 */
final class OldPeer implements AutoCloseable {
    private static final String NO_APPLICATIONS =
            "{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}";

    private final int port;
    private final @Nullable VirtualTime time;
    private final List<ReceivedBatch> batches = new CopyOnWriteArrayList<>();
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private final Map<String, ItemAnswer> nextAnswers = new ConcurrentHashMap<>();

    /** Batches that have left the target and that will get no answer. The virtual clock waits for their arrival. */
    private final AtomicInteger underWay = new AtomicInteger();

    private volatile CompletableFuture<Void> testEnded = new CompletableFuture<>();
    private volatile boolean isSilent;
    private volatile @Nullable ResponseDefinition insteadOfResults;
    private WireMockServer server;

    /** The answer to an item, with the instance of a 409. */
    private record ItemAnswer(int status, @Nullable ObjectNode entity) {}

    /**
     * Starts the server.
     *
     * @param time the clock of the target; null if it runs in real time
     */
    OldPeer(int port, @Nullable VirtualTime time) {
        this.port = port;
        this.time = time;
        this.server = started();
        if (time != null) {
            time.expectNoAnswer(url -> isSilent && url.endsWith("/batch/") && underWay.incrementAndGet() > 0);
        }
    }

    private WireMockServer started() {
        WireMockServer fresh = new WireMockServer(TlsMock.options()
                .port(port)
                .containerThreads(40)
                .disableRequestJournal()
                .extensions(new Results()));
        fresh.stubFor(any(anyUrl()).atPriority(9).willReturn(aResponse().withStatus(404)));
        fresh.stubFor(get(urlPathMatching("/eureka/apps/?")).willReturn(okJson(NO_APPLICATIONS)));
        fresh.stubFor(get(urlPathMatching("/eureka/apps/delta")).willReturn(okJson(NO_APPLICATIONS)));
        fresh.stubFor(post(urlPathMatching("/eureka/peerreplication/batch/?")).willReturn(aResponse()));
        fresh.start();
        return fresh;
    }

    /** The URL for the target's configuration. */
    String url() {
        return "http://127.0.0.1:" + port + "/eureka/";
    }

    // ---- answers -----------------------------------------------------------------------------------

    /** Restores the default answers and forgets all instances and batches. */
    void startsAnew() {
        testEnded.complete(null);
        testEnded = new CompletableFuture<>();
        underWay.set(0);
        recovers();
        nextAnswers.clear();
        stored.clear();
        batches.clear();
    }

    /** Answers every batch with {@code answer}, without applying its items, until {@link #recovers} is called. */
    void answersBatchesWith(ResponseDefinitionBuilder answer) {
        insteadOfResults = answer.build();
    }

    /** Leaves every batch without an answer, until {@link #recovers} is called. */
    void fallsSilent() {
        if (time != null) {
            // Batches of earlier tests get their answer.
            time.pass(Duration.ZERO);
        }
        answersBatchesWith(aResponse().withStatus(503));
        isSilent = true;
    }

    void recovers() {
        isSilent = false;
        insteadOfResults = null;
    }

    /** Answers the next such item about this instance with {@code status}, without applying it. */
    void answersNext(Action action, Sample sample, int status) {
        nextAnswers.put(action + sample.id(), new ItemAnswer(status, null));
    }

    /** Answers the next heartbeat of this instance with 409 and {@code entity} as the peer's instance. */
    void answersNextHeartbeatWithConflict(Sample sample, ObjectNode entity) {
        nextAnswers.put(Action.HEARTBEAT + sample.id(), new ItemAnswer(409, entity));
    }

    /** Removes an instance, as an eviction would. */
    void forgets(Sample sample) {
        stored.remove(sample.id());
    }

    /** Refuses connections until {@link #listensAgain} is called. */
    void stopsListening() {
        server.stop();
    }

    void listensAgain() {
        server = started();
    }

    // ---- received batches --------------------------------------------------------------------------

    List<ReceivedBatch> batches() {
        return batches;
    }

    /** All items about an instance in the order of arrival, including those of batches that were not applied. */
    List<Item> received(Sample sample) {
        return batches.stream()
                .flatMap(batch -> batch.items().stream())
                .filter(item -> item.isAbout(sample))
                .toList();
    }

    List<Action> actions(Sample sample) {
        return received(sample).stream().map(Item::action).toList();
    }

    boolean holds(Sample sample) {
        // The lock ensures that the batch with the registration is already in {@link #batches}.
        synchronized (stored) {
            return stored.contains(sample.id());
        }
    }

    /** Lets the target's time pass until the condition holds. */
    void await(String what, BooleanSupplier condition) {
        if (time == null) {
            Eventually.until(what, condition::getAsBoolean);
        } else {
            time.passUntil(what, () -> {
                if (underWay.get() > 0) {
                    Eventually.until(() -> underWay.get() <= 0);
                }
                return condition.getAsBoolean();
            });
        }
    }

    void awaitStored(Sample sample) {
        await("the peer holds " + sample.id(), () -> holds(sample));
    }

    void awaitStored(List<Sample> fleet) {
        await("the peer holds all of a fleet", () -> fleet.stream().allMatch(this::holds));
    }

    void awaitGone(Sample sample) {
        await("the peer no longer holds " + sample.id(), () -> !holds(sample));
    }

    /** Waits until at least {@code atLeast} batches with an item about this instance have arrived. */
    void awaitAttempts(Sample sample, int atLeast) {
        await(
                atLeast + " batches with " + sample.id(),
                () -> batches.stream().filter(batch -> batch.has(sample)).count() >= atLeast);
    }

    /** Waits until the last item about this instance has this action. */
    Item awaitLast(Action action, Sample sample) {
        await(action + " of " + sample.id(), () -> {
            List<Action> actions = actions(sample);
            return !actions.isEmpty() && actions.get(actions.size() - 1) == action;
        });
        List<Item> items = received(sample);
        return items.get(items.size() - 1);
    }

    /** Waits until the items about this instance have exactly these actions, in this order. */
    void awaitActions(Sample sample, Action... actions) {
        Runnable assertion = () -> assertThat(actions(sample)).containsExactly(actions);
        if (time == null) {
            Eventually.asserted(assertion::run);
        } else {
            time.passUntilAsserted(assertion);
        }
    }

    /** Waits until the target has sent all changes so far, by waiting for a new change. */
    void awaitAllSentBy(RegistryUnderTest target) {
        Sample marker = Sample.up();
        target.register(marker);
        awaitStored(marker);
    }

    @Override
    public void close() {
        testEnded.complete(null);
        server.stop();
    }

    /** Computes the answer to each request; WireMock calls it. */
    private final class Results implements ResponseDefinitionTransformerV2 {
        @Override
        public String getName() {
            return "results";
        }

        @Override
        public ResponseDefinition transform(ServeEvent event) {
            if (!event.getRequest().getUrl().contains("peerreplication/batch")) {
                return event.getResponseDefinition();
            }
            ReceivedBatch batch = ReceivedBatch.of(event.getRequest());
            boolean staysSilent = isSilent;
            ResponseDefinition answer;
            synchronized (stored) {
                ResponseDefinition instead = insteadOfResults;
                answer = instead != null ? instead : results(batch);
                batches.add(batch);
            }
            if (staysSilent) {
                underWay.decrementAndGet();
                testEnded.join();
            }
            return answer;
        }

        private ResponseDefinition results(ReceivedBatch batch) {
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            ArrayNode results = body.putArray("responseList");
            for (Item item : batch.items()) {
                ItemAnswer planned = nextAnswers.remove(item.action() + item.id());
                ItemAnswer answer = planned != null ? planned : new ItemAnswer(apply(item), null);
                ObjectNode result = results.addObject().put("statusCode", answer.status);
                if (answer.entity != null) {
                    result.set("responseEntity", answer.entity);
                }
            }
            return okJson(body.toString()).build();
        }

        private int apply(Item item) {
            boolean known = switch (item.action()) {
                case REGISTER -> {
                    stored.add(item.id());
                    yield true;
                }
                case CANCEL -> stored.remove(item.id());
                case HEARTBEAT, STATUS_UPDATE, DELETE_STATUS_OVERRIDE -> stored.contains(item.id());
            };
            return known ? 200 : 404;
        }
    }
}
