package io.rollcall.spring.balancing;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HealthCheckServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Makes Spring's health-check balancing of one service follow the registry. Spring reads the list only once. Its
 * setting {@code refetch-instances} is no good default, because each refetch cancels and restarts all checks, even if
 * the list is unchanged. Thread-safe.
 */
final class HealthCheckedLists implements BeanPostProcessor, DisposableBean {
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

    private final ApplicationContext context;
    private final List<HealthCheckServiceInstanceListSupplier> replacements = new CopyOnWriteArrayList<>();
    private volatile boolean hasChecks;

    HealthCheckedLists(ApplicationContext context) {
        this.context = context;
    }

    boolean hasChecks() {
        return hasChecks;
    }

    /** Replaces Spring's supplier before it starts its checks. A subclass or a wrapped supplier stays as it is. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!includes(bean, HealthCheckServiceInstanceListSupplier.class)) {
            return bean;
        }
        hasChecks = true;
        Method isAlive = ReflectionUtils.findMethod(bean.getClass(), "isAlive", ServiceInstance.class);
        return bean.getClass() == HealthCheckServiceInstanceListSupplier.class
                        && includes(bean, DiscoveryClientServiceInstanceListSupplier.class)
                        && isAlive != null
                        && isAlive.trySetAccessible()
                ? replace((HealthCheckServiceInstanceListSupplier) bean, isAlive)
                : bean;
    }

    private static boolean includes(Object supplier, Class<?> type) {
        return type.isInstance(supplier)
                || (supplier instanceof DelegatingServiceInstanceListSupplier outer
                        && includes(outer.getDelegate(), type));
    }

    /** @param isAlive the protected method that reaches the HTTP client which the application chose for its checks */
    private ServiceInstanceListSupplier replace(HealthCheckServiceInstanceListSupplier original, Method isAlive) {
        RefusedInstances refused = context.getBean(RefusedInstances.class);
        var replacement =
                new HealthCheckServiceInstanceListSupplier(
                        isRefetchSet() ? original.getDelegate() : new Changes(original.getDelegate()),
                        context.getBean(LoadBalancerClientFactory.class),
                        (instance, path) -> check(original, isAlive, instance)) {
                    @Override
                    public Flux<List<ServiceInstance>> get() {
                        return super.get().map(refused::without);
                    }
                };
        replacements.add(replacement);
        return replacement;
    }

    private static Mono<Boolean> check(Object original, Method isAlive, ServiceInstance instance) {
        Mono<?> result = (Mono<?>) ReflectionUtils.invokeMethod(isAlive, original, instance);
        return Objects.requireNonNull(result).cast(Boolean.class);
    }

    private boolean isRefetchSet() {
        return Stream.of("true", "false")
                .anyMatch(value -> LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(
                        context.getEnvironment(), "health-check.refetch-instances", value));
    }

    /** Spring destroys only the original beans. */
    @Override
    public void destroy() {
        replacements.forEach(HealthCheckServiceInstanceListSupplier::destroy);
    }

    /** Emits the list whenever it has changed. It uses Reactor's elastic threads, because the checks may block. */
    private static final class Changes extends DelegatingServiceInstanceListSupplier {
        Changes(ServiceInstanceListSupplier source) {
            super(source);
        }

        @Override
        public Flux<List<ServiceInstance>> get() {
            // A scheduler with a full queue rejects the task, which must not end the updates.
            Mono<Long> pause = Mono.defer(() -> Mono.delay(READ_INTERVAL).publishOn(Schedulers.boundedElastic()))
                    .retry();
            return Flux.defer(getDelegate())
                    .repeatWhen(reads -> reads.concatMap(read -> pause))
                    .distinctUntilChanged(Set::copyOf);
        }
    }
}
