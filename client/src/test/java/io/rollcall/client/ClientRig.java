package io.rollcall.client;

import io.rollcall.client.model.Instance;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;

/** A client with virtual time and scripted servers. */
public final class ClientRig {
    public final ManualLoop loop = new ManualLoop();
    public final ScriptedServers servers = new ScriptedServers();
    public final RegistryClient client;
    public boolean closed;

    public ClientRig(ClientSettings.Builder settings, Preparation preparation) {
        this(settings, preparation, 1);
    }

    /** Prepares the servers before the client starts. */
    public interface Preparation {
        void before(ScriptedServers servers);
    }

    public ClientRig(ClientSettings.Builder settings, Preparation preparation, long seed) {
        preparation.before(servers);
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

    /** Runs all tasks that need no further time, and returns whether the stage is complete. */
    public boolean ended(CompletionStage<Void> stage) {
        loop.settle();
        return stage.toCompletableFuture().isDone();
    }

    boolean failed(CompletionStage<Void> stage) {
        return ended(stage) && stage.toCompletableFuture().isCompletedExceptionally();
    }
}
