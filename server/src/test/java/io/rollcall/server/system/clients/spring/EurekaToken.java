package io.rollcall.server.system.clients.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.netflix.eureka.RestClientTimeoutProperties;
import org.springframework.cloud.netflix.eureka.http.DefaultEurekaClientHttpRequestFactorySupplier;
import org.springframework.cloud.netflix.eureka.http.EurekaClientHttpRequestFactorySupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;

/** The manual's bean with which Spring's Eureka client sends a token. */
@Configuration(proxyBeanMethods = false)
public class EurekaToken {
    @Bean
    EurekaClientHttpRequestFactorySupplier eurekaRequests(@Value("${registry.token-file}") String file) {
        ClientHttpRequestInterceptor token = (request, body, next) -> {
            request.getHeaders().setBearerAuth(Files.readString(Path.of(file)).strip());
            return next.execute(request, body);
        };
        var timeouts = new RestClientTimeoutProperties();
        timeouts.setConnectTimeout(2000);
        timeouts.setConnectRequestTimeout(2000);
        timeouts.setSocketTimeout(2000);
        var usual = new DefaultEurekaClientHttpRequestFactorySupplier(timeouts, Set.of());
        return (tls, names) -> new InterceptingClientHttpRequestFactory(usual.get(tls, names), List.of(token));
    }
}
