package io.rollcall.spring.declared;

import io.rollcall.client.log.SafeLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Follows the declared services, and delays the web server's start until they are loaded. One timeout applies to all
 * services together. A failure does not stop the start, because the first call to a service also loads that service.
 * Thread-safe.
 */
class DeclaredServices implements SmartLifecycle {
    private static final SafeLog log = SafeLog.of(DeclaredServices.class);

    /** This phase comes just before the web server's. By then, the sources of a gateway's routes have started. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final List<Declarations> sources;
    private final Function<String, CompletionStage<Void>> follow;
    private final Duration longestWait;
    private volatile boolean running;

    DeclaredServices(List<Declarations> sources, Function<String, CompletionStage<Void>> follow, Duration longestWait) {
        this.sources = sources;
        this.follow = follow;
        this.longestWait = longestWait;
    }

    @Override
    public void start() {
        running = true;
        CompletableFuture<Void> loaded = load();
        try {
            if (longestWait.toMillis() > 0) {
                loaded.get(longestWait.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (TimeoutException | ExecutionException late) {
            log.warn(
                    "the declared services were not loaded within {} ms, so their first calls may wait; check"
                            + " spring.cloud.rollcall.servers and start-timeout",
                    longestWait.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Follows newly declared services, and does not wait for them. */
    @EventListener(RefreshScopeRefreshedEvent.class)
    void refresh() {
        if (running) {
            var unused = load();
        }
    }

    private CompletableFuture<Void> load() {
        return Flux.fromIterable(sources)
                .flatMap(DeclaredServices::read)
                .filter(name -> !name.isBlank())
                .flatMap(name -> Mono.fromCompletionStage(follow.apply(name)), Integer.MAX_VALUE)
                .then()
                .toFuture();
    }

    private static Flux<String> read(Declarations source) {
        return Flux.defer(source::services).onErrorResume(failure -> {
            log.warn("some declared services cannot be read, so their first calls load them: {}", failure.toString());
            return Flux.empty();
        });
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
