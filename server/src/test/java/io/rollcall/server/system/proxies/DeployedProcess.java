package io.rollcall.server.system.proxies;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Stands for a process of an application: a {@link Backend} that the Java client registers. */
final class DeployedProcess implements AutoCloseable {
    /** A new process fails each call for this time. Its port is open, because a retry would hide a refused call. */
    private static final Duration START_TIME = Duration.ofSeconds(10);

    final Backend backend;
    private final RegistryClient client;

    /** Returns at once. The process registers after its start time, and then serves if the instance is UP. */
    DeployedProcess(ClientSettings settings, Instance instance) throws IOException {
        backend = new Backend(
                instance.ipAddr() + " " + instance.metadata().get("color"),
                new InetSocketAddress(instance.ipAddr(), instance.port().number()));
        backend.isReady = false;
        client = RegistryClient.start(settings);
        CompletableFuture.delayedExecutor(START_TIME.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    backend.isReady = instance.status() == InstanceStatus.UP;
                    var _ = client.registerAsync(instance);
                });
    }

    /** Ends without a cancel, so that the registration stays. */
    void kill() {
        client.stopRenewingAsync().toCompletableFuture().join();
        close();
    }

    @Override
    public void close() {
        backend.close();
        client.close();
    }
}
