package io.rollcall.spring;

import io.rollcall.spring.balancing.InstanceLists;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Same as {@link RollcallDiscoveryClient}. Spring asks only this one if WebClient is on the class path. */
record RollcallReactiveDiscoveryClient(InstanceLists lists, ReactiveLookUps lookUps, int order)
        implements ReactiveDiscoveryClient {
    @Override
    public String description() {
        return RollcallDiscoveryClient.DESCRIPTION;
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return lookUps.of(() -> lists.ofAsync(serviceId), () -> lists.of(serviceId));
    }

    @Override
    public Flux<String> getServices() {
        return lookUps.of(lists::servicesAsync, lists::services);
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
