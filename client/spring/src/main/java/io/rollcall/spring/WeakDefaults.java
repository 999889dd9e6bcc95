package io.rollcall.spring;

import io.rollcall.spring.settings.BootVersion;
import io.rollcall.spring.settings.SettingsReader;
import io.rollcall.spring.settings.SpringDefaults;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Checks the version of Spring Boot, and adds defaults for Spring's load balancer that every other source overrides.
 * Spring Boot 4 moved the usual interface for this, {@code EnvironmentPostProcessor}.
 */
public final class WeakDefaults implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    /** Only Spring Cloud's bootstrap context has a source of this name. */
    private static final String BOOTSTRAP = "bootstrap";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        // The application would inherit defaults that know only the properties of the bootstrap context.
        if (environment.getPropertySources().contains(BOOTSTRAP)) {
            return;
        }
        SettingsReader settings = SettingsReader.of(environment);
        if (settings.isEnabled()) {
            BootVersion.requireSupported();
        }
        environment.getPropertySources().addLast(new SpringDefaults(settings));
    }
}
