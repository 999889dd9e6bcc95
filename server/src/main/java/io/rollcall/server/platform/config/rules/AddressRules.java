package io.rollcall.server.platform.config.rules;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.platform.network.Networks;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code addresses.allow}: the networks in which the instances of a namespace must be. The first rule that
 * matches applies. Immutable.
 */
public final class AddressRules {
    public static final AddressRules NONE = new AddressRules(List.of());

    private final List<Rule> rules;

    private record Rule(NamespacePattern pattern, Networks networks) {}

    private AddressRules(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Parses rules such as {@code prod=10.0.0.0/16; test-*=10.8.0.0/16, loopback}. A mapping in a file has colons in place
     * of {@code =}.
     *
     * @throws IllegalArgumentException with the wrong part
     */
    public static AddressRules parse(String text) {
        List<Rule> rules = new ArrayList<>();
        // A block of YAML has one rule a line.
        for (String part : text.split(";|\\R(?=\\s*[\\w*-]+\\s*(=|:\\s))", -1)) {
            if (!part.isBlank()) {
                Rule rule = rule(part.strip());
                rules.forEach(earlier -> rule.pattern.requireNotCoveredBy(earlier.pattern));
                rules.add(rule);
            }
        }
        return new AddressRules(rules);
    }

    private static Rule rule(String text) {
        String[] sides = text.split("[=:]", 2);
        String shown = Excerpt.of(text, 80);
        if (sides.length < 2 || IpLiteral.read(text.split("[/,\\s]", 2)[0]).isPresent()) {
            throw new IllegalArgumentException("'" + shown + "' is not NAMESPACE=NETWORKS; the namespace * means all");
        }
        if (sides[1].isBlank()) {
            throw new IllegalArgumentException("'" + shown + "' names no network");
        }
        if (sides[1].contains("=")) {
            throw new IllegalArgumentException("'" + shown + "' lacks a semicolon between two rules");
        }
        return new Rule(
                NamespacePattern.parse(sides[0]),
                Networks.parse(String.join(",", sides[1].strip().split("[\\s,]+", 0))));
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Empty if every address is allowed. */
    public Optional<Networks> of(Namespace namespace) {
        for (Rule rule : rules) {
            if (rule.pattern.matches(namespace.name())) {
                return Optional.of(rule.networks);
            }
        }
        return Optional.empty();
    }

    /** The patterns of the rules that match none of these namespaces. */
    public List<String> unmatched(Collection<Namespace> namespaces) {
        return rules.stream()
                .map(Rule::pattern)
                .filter(pattern -> namespaces.stream().noneMatch(namespace -> pattern.matches(namespace.name())))
                .map(NamespacePattern::text)
                .toList();
    }

    /**
     * Explains why an instance is not allowed; empty if it is. Some callers use its host and others its IP address, so both
     * count. The source counts only if both are names, and the text does not reveal it.
     *
     * @param instance in its stored form
     * @param source where its registration came from; null if unknown
     */
    public Optional<String> refusal(Instance instance, @Nullable InetAddress source) {
        Namespace namespace = Namespace.of(instance.key());
        return of(namespace)
                .flatMap(networks -> outside(networks, instance, source)
                        .map(what -> "addresses.allow permits only " + Excerpt.of(networks.toString(), 100)
                                + " in the namespace " + Excerpt.of(namespace.name(), 40) + ", not " + what));
    }

    private static Optional<String> outside(Networks networks, Instance instance, @Nullable InetAddress source) {
        boolean hasAddress = false;
        for (String host : List.of(instance.ipAddr(), instance.hostName())) {
            InetAddress address = IpLiteral.ofHost(host).orElse(null);
            if (address != null && !networks.contains(address)) {
                return Optional.of(Excerpt.of(host, 60));
            }
            hasAddress |= address != null;
        }
        return hasAddress || source == null || networks.contains(source)
                ? Optional.empty()
                : Optional.of("the machine that registers the name " + Excerpt.of(instance.hostName(), 60));
    }

    /** The same text for every spelling of the same rules. */
    @Override
    public String toString() {
        return rules.stream().map(rule -> rule.pattern + "=" + rule.networks).collect(Collectors.joining("; "));
    }
}
