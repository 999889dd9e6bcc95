package io.rollcall.client;

import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A client with virtual time and scripted servers. */
public final class ClientRig {
    public final ManualLoop loop = new ManualLoop();
    public final ScriptedServers servers = new ScriptedServers(loop);
    public final RegistryClient client;
    public boolean closed;

    public ClientRig(ClientSettings.Builder settings, Consumer<ScriptedServers> preparation) {
        this(settings, preparation, 1);
    }

    /** @param preparation runs before the client starts */
    public ClientRig(ClientSettings.Builder settings, Consumer<ScriptedServers> preparation, long seed) {
        preparation.accept(servers);
        SplittableRandom random = new SplittableRandom(seed);
        client = RegistryClient.start(
                settings.build(),
                new ClientEnvironment(
                        loop, loop, random, () -> random, servers, Runnable::run, Runnable::run, () -> closed = true));
        loop.settle();
    }

    /** Starts a client of the server {@code a}, which lists these instances. */
    static ClientRig listing(ClientSettings.Builder settings, Instance... instances) {
        return new ClientRig(settings.server("http://a/eureka/"), servers -> servers.list("a", instances));
    }

    public static ClientRig listing(Instance... instances) {
        return listing(ClientSettings.builder(), instances);
    }

    public void advance(Duration time) {
        loop.advance(time);
    }

    /** Runs all tasks that need no further time, and returns the stage. */
    <T> CompletableFuture<T> settled(CompletionStage<T> stage) {
        loop.settle();
        return stage.toCompletableFuture();
    }

    boolean ended(CompletionStage<Void> stage) {
        return settled(stage).isDone();
    }

    boolean failed(CompletionStage<Void> stage) {
        return settled(stage).isCompletedExceptionally();
    }

    void close() {
        client.closeAsync();
        loop.settle();
    }
}
