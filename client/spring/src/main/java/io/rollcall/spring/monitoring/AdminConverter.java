package io.rollcall.spring.monitoring;

import de.codecentric.boot.admin.server.cloud.discovery.DefaultServiceInstanceConverter;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Links;
import io.rollcall.spring.RollcallServiceInstance;
import java.net.URI;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Makes Spring Boot Admin follow the health link of an instance, as it does with the Netflix client. Applications with
 * that client publish their context path only there. Paths in the metadata take precedence.
 */
public final class AdminConverter extends DefaultServiceInstanceConverter {
    @Override
    protected URI getHealthUrl(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        if (instance instanceof RollcallServiceInstance known
                && !hasDefaultLinks(metadata)
                && !metadata.containsKey(Actuator.PATH_ENTRY)
                && !metadata.containsKey(Actuator.HEALTH_ENTRY)) {
            Links links = known.instance().links();
            String link = links.secureHealthCheckUrl() == null ? links.healthCheckUrl() : links.secureHealthCheckUrl();
            if (link != null && !link.isBlank()) {
                return URI.create(link);
            }
        }
        return super.getHealthUrl(instance);
    }

    /** The registry guesses the links of Nacos instances and pods. Admin's own settings for the paths take precedence. */
    private static boolean hasDefaultLinks(Map<String, String> metadata) {
        return metadata.containsKey(Destination.PROTOCOL) || metadata.containsKey(Destination.KUBERNETES);
    }
}
