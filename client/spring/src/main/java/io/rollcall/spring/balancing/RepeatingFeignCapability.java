package io.rollcall.spring.balancing;

import feign.Capability;
import feign.Client;
import feign.Request;
import feign.Response;
import io.rollcall.client.internal.balancing.FailedCall;
import java.io.IOException;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.core.Ordered;

/** Makes each balanced client of OpenFeign ask another instance if one is gone. Public, because Feign reflects on it. */
public final class RepeatingFeignCapability implements Capability, Ordered {
    @Override
    public Client enrich(Client client) {
        if (client instanceof FeignBlockingLoadBalancerClient) {
            return new Repeating(client, true);
        }
        // With spring-retry, Spring's settings decide about requests that were sent.
        return client instanceof RetryableFeignBlockingLoadBalancerClient ? new Repeating(client, false) : client;
    }

    /** First, because other capabilities wrap the client, which hides whether it balances. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    private record Repeating(Client balanced, boolean alsoIfSent) implements Client {
        @Override
        public Response execute(Request request, Request.Options options) throws IOException {
            boolean isIdempotent =
                    alsoIfSent && FailedCall.isSafe(request.httpMethod().name());
            return FailedCall.repeating(isIdempotent, () -> balanced.execute(request, options));
        }
    }
}
