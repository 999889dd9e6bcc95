package io.rollcall.server.deploy.kubernetes;

import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.web.client.RestTemplate;

/**
 * A Spring Eureka client with default settings that calls {@code orders} without retries, until it gets input. It prints
 * each answer, or {@code FAULT}.
 */
final class OrdersCaller {
    private OrdersCaller() {}

    public static void main(String[] arguments) throws IOException {
        try (SpringClient spring = SpringClient.withDefaults(arguments[0], "caller", List.of())) {
            RestTemplate calls = new RestTemplate();
            calls.getInterceptors()
                    .add(new LoadBalancerInterceptor(spring.context().getBean(LoadBalancerClient.class)));
            while (System.in.available() == 0) {
                try {
                    System.out.println("answer of " + calls.getForObject("http://orders/", String.class));
                } catch (RuntimeException failed) {
                    System.out.println("FAULT: " + failed);
                }
                Eventually.pass(Duration.ofMillis(200));
            }
        }
    }
}
