package io.rollcall.spring.balancing;

import io.rollcall.client.internal.balancing.FailedCall;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Spring's balancer for {@code WebClient}, which asks another instance if one is gone. */
final class RepeatingExchangeFilter extends ReactorLoadBalancerExchangeFilterFunction {
    RepeatingExchangeFilter(
            ReactiveLoadBalancer.Factory<ServiceInstance> balancers,
            List<LoadBalancerClientRequestTransformer> transformers) {
        super(balancers, transformers);
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return Mono.defer(() -> super.filter(request, next))
                .retryWhen(Retry.max(FailedCall.MOST_CALLS - 1)
                        .filter(failure -> FailedCall.mayBeRepeated(
                                FailedCall.isSafe(request.method().name()), failure))
                        .onRetryExhaustedThrow((retry, signal) -> signal.failure()));
    }
}
