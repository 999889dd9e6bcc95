package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.spring.eureka.EurekaSettings;
import io.rollcall.spring.settings.SettingsReader;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.env.MockEnvironment;

/** Walks the configuration metadata of the Netflix client on the class path, so that no setting is forgotten. */
@Tag("system")
class NetflixSettingsIT {
    /** @param key the name, with an entry if the setting is a map */
    record Setting(String name, String key, String value) {}

    static List<Setting> settings() throws IOException {
        URL metadata = Collections.list(NetflixSettingsIT.class
                        .getClassLoader()
                        .getResources("META-INF/spring-configuration-metadata.json"))
                .stream()
                .filter(url -> url.toString().contains("spring-cloud-netflix-eureka-client"))
                .findFirst()
                .orElseThrow();
        List<Setting> settings = new ArrayList<>();
        try (InputStream file = metadata.openStream()) {
            JsonText.read(file.readAllBytes()).get("properties").forEach(property -> settings.add(changed(property)));
        }
        // Beside the Netflix client, it turns only that one off. The contract has it alone.
        settings.removeIf(setting -> setting.name.equals("eureka.client.enabled"));
        assertThat(settings).hasSizeGreaterThan(80);
        return settings;
    }

    /** Returns the setting with a value that is not its default. */
    private static Setting changed(JsonNode property) {
        String name = property.get("name").asText();
        String type = property.path("type").asText();
        if (name.endsWith(".service-url")) {
            return new Setting(name, name + ".defaultZone", "http://other/eureka/");
        }
        if (type.startsWith("java.util.Map") || type.endsWith("DataCenterInfo")) {
            return new Setting(name, name + ".us-east-1", "7");
        }
        // The metadata of the health check names a default that the code does not have.
        boolean on = property.path("defaultValue").asBoolean() && !name.endsWith("healthcheck.enabled");
        return new Setting(name, name, type.endsWith("Boolean") ? String.valueOf(!on) : "7");
    }

    @ParameterizedTest
    @MethodSource("settings")
    void a_setting_has_an_effect_or_gets_one_warning(Setting setting) {
        MockEnvironment environment = new MockEnvironment()
                .withProperty("eureka.client.enabled", "false")
                .withProperty("eureka.client.service-url.defaultZone", "http://registry/eureka/")
                .withProperty("eureka.client.availability-zones.7", "zone-of-that-region");
        Object before = SettingsReader.of(environment).read();

        environment.setProperty(setting.key, setting.value);

        SettingsReader reader = SettingsReader.of(environment);
        List<String> warnings = new EurekaSettings(reader.lookup()).warnings();
        if (reader.read().equals(before)) {
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .matches("\\Q" + setting.name + "\\E has no effect: .+; (set|remove|add|see) .+")
                    .doesNotContain("does not know");
        } else {
            assertThat(warnings).isEmpty();
        }
    }
}
