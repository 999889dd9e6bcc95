package io.rollcall.server.protocol.v1.operators;

import static io.rollcall.server.maintenance.rounds.MaintenanceRequest.require;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.settings.Durations;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest.Flag;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.ValueRules;
import io.rollcall.server.registry.selectors.InstanceSelector;
import io.rollcall.server.registry.selectors.RuleTarget;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of {@code on} and {@code off}. */
public final class MaintenanceQuery {
    /** Shorter than the usual time-outs of proxies. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    private static final Duration LONGEST_DELAY = Duration.ofHours(1);
    private static final Duration LONGEST_RULE = Duration.ofDays(365);
    private static final Duration DEFAULT_STABLE = Duration.ofSeconds(10);
    private static final int MOST_CONDITIONS = 10;
    private static final List<String> FIELDS = List.of(RuleTarget.APP, RuleTarget.ID, RuleTarget.HOST, RuleTarget.ZONE);
    private static final List<String> REPEATABLE = List.of("where", "ignore-node");

    private MaintenanceQuery() {}

    /**
     * Throws a {@link ProblemException} also for an unknown parameter, because a misspelled selector would cover more instances.
     *
     * @param options the parameters that only this route takes
     */
    public static MaintenanceRequest parse(
            MultivaluedMap<String, String> query, List<String> options, Namespace namespace, Caller caller) {
        List<String> known = Stream.of(FIELDS, REPEATABLE, List.of("all-namespaces", "wait"), options)
                .flatMap(List::stream)
                .toList();
        query.forEach((name, values) -> {
            require(
                    known.contains(name),
                    "the parameter '" + Excerpt.of(name) + "' is unknown here; use " + String.join(", ", known));
            require(values.size() == 1 || REPEATABLE.contains(name), name + " is given twice");
        });
        Set<Flag> flags = Stream.of(Flag.values())
                .filter(flag -> Parameters.flag(parameter(flag), query.getFirst(parameter(flag)))
                        .orElse(false))
                .collect(Collectors.toSet());
        boolean hasApp = query.containsKey(RuleTarget.APP);
        require(hasApp || !query.containsKey(RuleTarget.ID), "an id needs an application");
        require(
                !hasApp || !flags.contains(Flag.ALL_NAMESPACES),
                "an application belongs to one namespace; remove --all-namespaces");
        String expect = query.getFirst("expect");
        require(expect == null || expect.matches("[0-9]{1,6}"), "expect is a number from 0 to 999999");
        require(
                hasApp || expect == null || Integer.parseInt(expect) == 0,
                "--expect needs an application, unless it is 0");
        Duration stable = time("stable", query.getFirst("stable"), LONGEST_DELAY);
        require(stable == null || !flags.contains(Flag.FORCE), "--force checks no instance; remove --stable");
        boolean awaitsRestart = !flags.contains(Flag.FORCE) && !flags.contains(Flag.NO_RESTART);
        return new MaintenanceRequest(
                new RuleTarget(conditions(query), namespace.name()),
                caller,
                flags,
                query.getOrDefault("ignore-node", List.of()),
                Objects.requireNonNullElse(time("wait", query.getFirst("wait"), LONGEST_WAIT), LONGEST_WAIT),
                terms(query.getFirst("reason"), query.getFirst("for")),
                time("delay", query.getFirst("delay"), LONGEST_DELAY),
                Objects.requireNonNullElse(stable, awaitsRestart ? DEFAULT_STABLE : Duration.ZERO),
                expect == null ? null : Integer.valueOf(expect),
                query.containsKey("weight") ? ValueRules.parseWeight(query.getFirst("weight")) : null);
    }

    private static Map<String, String> conditions(MultivaluedMap<String, String> query) {
        Map<String, String> conditions = new HashMap<>();
        FIELDS.stream().filter(query::containsKey).forEach(name -> add(conditions, name, query.getFirst(name)));
        for (String where : query.getOrDefault("where", List.of())) {
            Map.Entry<String, String> condition = InstanceSelector.split(where);
            String name = condition.getKey();
            add(
                    conditions,
                    name.equals(RuleTarget.HOST) || name.equals(RuleTarget.ZONE) ? name : RuleTarget.METADATA + name,
                    condition.getValue());
        }
        require(!conditions.isEmpty(), "select instances with app, host, zone or where in the query of the URL");
        require(conditions.size() <= MOST_CONDITIONS, "a rule has at most " + MOST_CONDITIONS + " conditions");
        return conditions;
    }

    private static void add(Map<String, String> conditions, String name, String text) {
        require(
                !text.isBlank() && Math.max(name.length(), text.length()) <= Inventory.MAX_TEXT,
                Excerpt.of(name) + " needs a value of 1 to " + Inventory.MAX_TEXT + " characters");
        require(
                !name.equals(RuleTarget.APP) || !text.contains("/"),
                "an application has no slash; name its namespace with --namespace");
        String value = switch (name) {
            case RuleTarget.APP -> InstanceKey.appName(text);
            case RuleTarget.HOST -> Placement.normalize(text);
            case RuleTarget.ZONE -> text.strip().toLowerCase(Locale.ROOT);
            default -> text;
        };
        require(
                conditions.computeIfAbsent(name, first -> value).equals(value),
                Excerpt.of(name) + " has two values; use one rule for each");
    }

    private static @Nullable Duration time(String name, @Nullable String text, Duration longest) {
        try {
            return text == null ? null : Durations.parse(text, Duration.ZERO, longest);
        } catch (IllegalArgumentException wrong) {
            throw ProblemException.badRequest(
                    "--" + name + " needs a duration such as 10s, from 0s to " + longest.toSeconds() + "s");
        }
    }

    private static Rulebook.Terms terms(@Nullable String reason, @Nullable String length) {
        if (reason != null && reason.length() > MaintenanceRule.MAX_REASON) {
            throw ProblemException.badRequest("a reason has at most " + MaintenanceRule.MAX_REASON + " characters");
        }
        try {
            return new Rulebook.Terms(
                    reason == null ? "" : reason.strip(),
                    length == null ? null : Durations.parse(length, Duration.ofSeconds(1), LONGEST_RULE));
        } catch (IllegalArgumentException wrong) {
            throw ProblemException.badRequest(
                    "--for needs a duration such as 90min or 2h, from 1s to " + LONGEST_RULE.toDays() + "d");
        }
    }

    private static String parameter(Flag flag) {
        return flag.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
