package io.rollcall.server.cli.migration;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.platform.http.reply.ProblemCode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Future;

/** Registers instances as their clients would, which works with every Eureka-compatible registry. */
final class RegistrationSender {
    private static final int IN_FLIGHT = 8;
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    /** Attempts for each instance while the registry is busy or unreachable, and the pause between them. */
    private static final int TRIES = 5;

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);
    private static final Duration BETWEEN_PROGRESS = Duration.ofSeconds(2);

    private final RegistryHttp http;
    private final RegistryAddress address;
    private final URI base;
    private final Console console;
    private final Map<InstanceKey, String> refused = new LinkedHashMap<>();
    private int accepted;
    private long lastProgress;

    RegistrationSender(RegistryHttp http, RegistryAddress address, URI base, Console console) {
        this.http = http;
        this.address = address;
        this.base = base;
        this.console = console;
        this.lastProgress = console.nanos().getAsLong();
    }

    private record InFlight(RegisteredInstance instance, Future<WholeAnswer> exchange) {}

    void send(List<RegisteredInstance> instances) {
        Queue<InFlight> inFlight = new ArrayDeque<>();
        try {
            for (RegisteredInstance instance : instances) {
                if (inFlight.size() == IN_FLIGHT) {
                    complete(inFlight.remove());
                }
                inFlight.add(new InFlight(instance, http.start(request(instance), MAX_ANSWER_BYTES)));
                progress("registered", accepted, instances.size());
            }
            while (!inFlight.isEmpty()) {
                complete(inFlight.remove());
            }
        } catch (CommandFailedException trouble) {
            inFlight.forEach(this::countIfAccepted);
            throw new CommandFailedException(trouble.getMessage() + ". Before that " + accepted + " of "
                    + instances.size() + " were imported; the same command continues there");
        }
    }

    /** Checks that the registry has the instances that it accepted. */
    void confirm(List<RegisteredInstance> sent, Listing after) {
        Set<InstanceKey> listed = ListingComparison.byKey(after).keySet();
        int checked = 0;
        for (RegisteredInstance instance : sent) {
            InstanceKey key = instance.key();
            // Eureka caches its list for 30 s, but not the response for one instance.
            if (!refused.containsKey(key) && !listed.contains(key) && !has(key)) {
                refused.put(
                        key,
                        "it was taken, and is not there now: deregistered meanwhile, or its lease of "
                                + instance.instance().lease().durationSeconds() + " s is over");
            }
            progress("checked", ++checked, sent.size());
        }
    }

    /** The instances that the registry has rejected or lost, each with the reason. */
    Map<InstanceKey, String> refused() {
        return refused;
    }

    private boolean has(InstanceKey key) {
        URI uri = base.resolve("apps/" + NodeClient.path(key.app(), key.id()));
        OutgoingRequest request = RegistryHttp.request(address, "GET", uri).with("Accept", "application/json");
        return http.send(address, request, MAX_ANSWER_BYTES).status() == 200;
    }

    private void progress(String verb, int done, int all) {
        if (console.since(lastProgress).compareTo(BETWEEN_PROGRESS) >= 0) {
            lastProgress = console.nanos().getAsLong();
            console.err().println(verb + " " + done + " of " + all);
        }
    }

    private OutgoingRequest request(RegisteredInstance instance) {
        return RegistryHttp.request(
                        address,
                        "POST",
                        base.resolve("apps/" + NodeClient.path(instance.key().app())))
                .withBody("application/json", EurekaJson.registration(ImportMark.addTo(instance)));
    }

    private void complete(InFlight flight) {
        Future<WholeAnswer> exchange = flight.exchange;
        for (int attempt = 1; ; attempt++) {
            CommandFailedException trouble;
            try {
                RegistryHttp.Answer answer = http.await(address, exchange);
                if (isSettled(flight.instance, answer)) {
                    return;
                }
                trouble = RegistryHttp.refused(address, answer);
                boolean busy = answer.status() == 503 || answer.status() == 429;
                attempt = busy ? attempt : TRIES;
            } catch (CommandFailedException lost) {
                trouble = lost;
            }
            if (attempt >= TRIES || Thread.currentThread().isInterrupted()) {
                throw trouble;
            }
            console.sleep(BETWEEN_TRIES);
            exchange = http.start(request(flight.instance), MAX_ANSWER_BYTES);
        }
    }

    /** Returns false if the answer says nothing about this instance. */
    private boolean isSettled(RegisteredInstance instance, RegistryHttp.Answer answer) {
        switch (answer.status()) {
            case 204 -> accepted++;
            case 400, 409, 413, 422 ->
                refused.put(instance.key(), "rejected with " + answer.status() + answer.bodyExcerpt());
            default -> {
                if (answer.problem() != ProblemCode.ADDRESS_NOT_ALLOWED) {
                    return false;
                }
                refused.put(instance.key(), "addresses.allow rejects its address; import it with the role operate");
            }
        }
        return true;
    }

    /** Counts a request that was in flight when another one finally failed. */
    private void countIfAccepted(InFlight flight) {
        try {
            accepted += http.await(address, flight.exchange).status() == 204 ? 1 : 0;
        } catch (CommandFailedException failed) {
            console.err().println("not registered: " + flight.instance.key() + ": " + failed.getMessage());
        }
    }
}
