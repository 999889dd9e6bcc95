package io.rollcall.spring;

import io.rollcall.spring.balancing.InstanceLists;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Same as {@link RollcallDiscoveryClient}. Spring asks only this one if WebClient is on the class path. */
record RollcallReactiveDiscoveryClient(InstanceLists lists, int order) implements ReactiveDiscoveryClient {
    @Override
    public String description() {
        return RollcallDiscoveryClient.DESCRIPTION;
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return Flux.defer(() -> flux(lists.ofAsync(serviceId)));
    }

    @Override
    public Flux<String> getServices() {
        return Flux.defer(() -> flux(lists.servicesAsync()));
    }

    /** After a wait, subscribers run on a thread of Reactor, so that they cannot delay the client's other callbacks. */
    private static <T> Flux<T> flux(CompletionStage<List<T>> stage) {
        CompletableFuture<List<T>> list = stage.toCompletableFuture();
        return list.isDone()
                ? Flux.fromIterable(list.join())
                : Mono.fromFuture(list).publishOn(Schedulers.boundedElastic()).flatMapIterable(all -> all);
    }

    @Override
    public Mono<Void> reactiveProbe() {
        return Mono.empty();
    }

    @Override
    public int getOrder() {
        return order;
    }
}
