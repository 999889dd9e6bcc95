package io.rollcall.client.internal.http;

import io.rollcall.client.ClientEnvironment;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;

/** Creates the real clock, random numbers, threads and sockets. All threads are daemons. */
public final class RealEnvironment {
    private RealEnvironment() {}

    /** Throws IllegalArgumentException if the file of {@link ClientSettings.Builder#trust} cannot be used. */
    public static ClientEnvironment open(ClientSettings settings) {
        Optional<TrustedFile> trusted =
                Optional.ofNullable(settings.calls().trusted()).map(RealEnvironment::trusted);
        ThreadLoop loop = new ThreadLoop("rollcall-client");
        ThreadLoop callbacks = new ThreadLoop("rollcall-client-callbacks");
        // Two threads, so that a renewal can be sent while a large answer is decoded.
        ExecutorService io = Executors.newFixedThreadPool(2, task -> {
            Thread thread = new Thread(task, "rollcall-client-io");
            thread.setDaemon(true);
            return thread;
        });
        HttpClient.Builder http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(settings.calls().connectTimeout())
                .executor(io);
        trusted.ifPresent(file -> {
            http.sslContext(file.context());
            file.watch(loop, io);
        });
        return new ClientEnvironment(
                loop,
                InstantSource.system(),
                new SplittableRandom(),
                ThreadLocalRandom::current,
                new HttpTransport(
                        http.build(),
                        io,
                        loop,
                        settings.calls(),
                        settings.lookUp().maxBodyBytes()),
                io,
                callbacks::execute,
                () -> {
                    loop.close();
                    io.shutdown();
                    // After all pending callbacks.
                    callbacks.execute(callbacks::close);
                });
    }

    private static TrustedFile trusted(Path file) {
        try {
            return TrustedFile.open(file);
        } catch (UnusableFileException unusable) {
            throw new IllegalArgumentException("trust: " + unusable.getMessage(), unusable);
        }
    }
}
