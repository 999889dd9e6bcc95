package io.rollcall.server.system.nacos;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;

/** A Spring application that calls others by name. Its class path decides whether it uses Nacos or Eureka. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(CallingApplication.Routes.class)
public class CallingApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(CallingApplication.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestTemplate calls() {
        return new RestTemplate();
    }

    @RestController
    static class Routes {
        private final String name;
        private final RestTemplate calls;
        private final DiscoveryClient discovery;

        Routes(@Value("${spring.application.name}") String name, RestTemplate calls, DiscoveryClient discovery) {
            this.name = name;
            this.calls = calls;
            this.discovery = discovery;
        }

        @GetMapping("/name")
        String name() {
            return name;
        }

        @GetMapping("/call/{other}")
        String call(@PathVariable("other") String other) {
            return name + " called " + calls.getForObject("http://" + other + "/name", String.class);
        }

        /** Saves the stack trace and the error page of a failed call. */
        @GetMapping("/try/{other}")
        String tryCall(@PathVariable("other") String other) {
            try {
                return String.valueOf(calls.getForObject("http://" + other + "/name", String.class));
            } catch (RestClientException failed) {
                return "failed";
            }
        }

        @GetMapping("/count/{other}")
        String count(@PathVariable("other") String other) {
            return Integer.toString(discovery.getInstances(other).size());
        }
    }
}
