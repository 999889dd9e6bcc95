package io.rollcall.spring.settings;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches unless a property turns the starter off, by its new name or by its old one. */
public final class StarterEnabled extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return SettingsReader.of((ConfigurableEnvironment) context.getEnvironment())
                        .isEnabled()
                ? ConditionOutcome.match("Rollcall's starter is enabled")
                : ConditionOutcome.noMatch(
                        "spring.cloud.rollcall.enabled, eureka.client.enabled or spring.cloud.discovery.enabled is false");
    }
}
