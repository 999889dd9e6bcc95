package io.rollcall.server.platform.discovery;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A DNS with scripted answers that counts its queries. Thread-safe. */
public final class ScriptedDns implements Dns {
    public final Map<String, List<String>> hosts = new ConcurrentHashMap<>();
    final Map<String, List<Target>> services = new ConcurrentHashMap<>();
    public final AtomicInteger asked = new AtomicInteger();
    public volatile boolean away;

    private final Map<String, CompletableFuture<Void>> stalls = new ConcurrentHashMap<>();

    /** Blocks the queries for a name until {@link #resume}. */
    public void stall(String name) {
        stalls.put(name, new CompletableFuture<>());
    }

    public void resume() {
        stalls.values().forEach(stall -> stall.complete(null));
    }

    @Override
    public List<String> addresses(String host) throws IOException {
        return answer(hosts, host);
    }

    @Override
    public List<Target> targets(String service) throws IOException {
        return answer(services, service);
    }

    private <T> List<T> answer(Map<String, List<T>> known, String name) throws IOException {
        asked.incrementAndGet();
        stalls.getOrDefault(name, CompletableFuture.completedFuture(null)).join();
        if (away) {
            throw new IOException("nobody responds");
        }
        if (!known.containsKey(name)) {
            throw new IOException("there is no " + name);
        }
        return known.getOrDefault(name, List.of());
    }
}
