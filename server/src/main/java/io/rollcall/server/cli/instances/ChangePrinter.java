package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.platform.logging.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;

/** Prints one line for each change of the registry. Called by one thread at a time, as all subscribers. */
final class ChangePrinter implements Flow.Subscriber<RegistryChange> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Map<InstanceKey, InstanceStatus> statuses = new HashMap<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Set<String> apps;
    private final boolean json;
    private final Console console;

    /** @param apps upper-case names of the applications to print; empty for all */
    ChangePrinter(Set<String> apps, boolean json, Console console) {
        this.apps = apps;
        this.json = json;
        this.console = console;
    }

    /** Waits until the output is closed or the client ends. */
    void awaitEnd() {
        try {
            ended.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(RegistryChange change) {
        if (!apps.isEmpty() && !apps.contains(change.key().app())) {
            return;
        }
        console.out().println(json ? document(change) : line(change));
        if (console.out().checkError()) {
            ended.countDown();
        }
    }

    private String line(RegistryChange change) {
        InstanceStatus now = change.instance().instance().status();
        boolean gone = change.action() == ActionType.DELETED;
        InstanceStatus before = gone ? statuses.remove(change.key()) : statuses.put(change.key(), now);
        String what = gone ? "removed" : PrintedText.status(now.name()).toString();
        if (!gone && before == now) {
            what += ", with new data";
        } else if (!gone && before != null) {
            what += ", was " + Words.words(before.name());
        }
        return console.wall().instant().atZone(ZoneId.systemDefault()).format(TIME) + "  "
                + Words.printable(change.key().app() + "  " + change.key().id()) + "  " + what;
    }

    /** Returns a change as {@code GET /api/v1/watch} describes it. */
    private String document(RegistryChange change) {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("action", change.action().name());
        if (change.action() == ActionType.DELETED) {
            return document.put("app", change.key().app())
                    .put("id", change.key().id())
                    .toString();
        }
        try {
            document.setAll((ObjectNode) Documents.parse(EurekaJson.registration(change.instance())));
            return document.toString();
        } catch (IOException impossible) {
            throw new UncheckedIOException("an instance cannot be read back", impossible);
        }
    }

    @Override
    public void onError(Throwable failure) {
        ended.countDown();
    }

    @Override
    public void onComplete() {
        ended.countDown();
    }
}
