package io.rollcall.spring.monitoring;

import io.rollcall.client.Freshness;
import io.rollcall.client.RegistryClient;
import java.util.Map;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;

/** Source, age and size of the instance list of this application, in {@code /actuator/info}. */
public record RegistryInfo(RegistryClient client) implements InfoContributor {
    @Override
    public void contribute(Info.Builder builder) {
        Freshness freshness = client.freshness();
        builder.withDetail(
                "rollcall",
                Map.of(
                        "source", freshness.source().name(),
                        "stale", freshness.stale(),
                        "ageSeconds", freshness.age().toSeconds(),
                        "watching", client.isWatching(),
                        "instances", client.directory().size()));
    }
}
