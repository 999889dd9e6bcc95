package io.rollcall.server.maintenance.documents;

import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Describes maintenance rules for the HTTP API. */
public final class RuleDocuments {
    private RuleDocuments() {}

    public static MaintenanceRuleDocument of(MaintenanceRule rule, boolean showsAuthor) {
        Map<String, String> conditions = rule.target().conditions();
        return new MaintenanceRuleDocument(
                rule.target().namespace(),
                conditions.get(RuleTarget.APP),
                conditions.get(RuleTarget.ID),
                conditions.get(RuleTarget.HOST),
                conditions.get(RuleTarget.ZONE),
                conditions.keySet().stream()
                        .filter(name -> name.startsWith(RuleTarget.METADATA))
                        .sorted()
                        .map(name -> name.substring(RuleTarget.METADATA.length()) + "=" + conditions.get(name))
                        .toList(),
                rule.reason(),
                showsAuthor ? rule.author() : "",
                !rule.login().isEmpty(),
                time(rule.stamp()),
                rule.until() == MaintenanceRule.FOREVER ? null : time(rule.until()));
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
