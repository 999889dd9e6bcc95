package io.rollcall.server.platform.config;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.rules.NamespacePattern;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of {@code fallback}: where namespaces borrow applications. The first rule that matches applies. Immutable. */
public final class Fallbacks {
    public static final Fallbacks NONE = new Fallbacks(List.of(), List.of(), false);

    private final List<Rule> rules;
    private final List<String> exceptions;
    private final boolean exceptsPersistent;
    private final Set<Namespace> lenders = new TreeSet<>();

    /** @param lenders begins with those that are {@code joined} */
    private record Rule(NamespacePattern pattern, List<Namespace> lenders, List<Namespace> joined) {}

    /**
     * What one namespace must not borrow.
     *
     * @param patterns of applications, without their part for the namespace
     * @param persistent see {@link #exceptsPersistent}
     */
    public record Exceptions(List<String> patterns, boolean persistent) {
        public static final Exceptions NONE = new Exceptions(List.of(), false);

        /** Takes a name in upper case, without a namespace. */
        public boolean matches(String application) {
            return patterns.stream().anyMatch(pattern -> ApplicationPattern.matches(pattern, application));
        }
    }

    private Fallbacks(List<Rule> rules, List<String> exceptions, boolean exceptsPersistent) {
        this.exceptsPersistent = exceptsPersistent;
        this.exceptions = List.copyOf(exceptions);
        this.rules = List.copyOf(rules);
        rules.forEach(rule -> lenders.addAll(rule.lenders));
    }

    /**
     * Parses rules such as {@code public=west north; dev-*=+dev}. A mapping in a file has colons in place of {@code =}.
     *
     * @throws IllegalArgumentException with the wrong part
     */
    public static Fallbacks parse(String text) {
        List<Rule> rules = new ArrayList<>();
        for (String part : text.split(";", -1)) {
            if (part.isBlank()) {
                continue;
            }
            Rule rule = rule(part.strip());
            rules.forEach(earlier -> rule.pattern.requireNotCoveredBy(earlier.pattern));
            rules.add(rule);
        }
        return new Fallbacks(rules, List.of(), false);
    }

    /** Returns these rules with exceptions: patterns in upper case, as {@link Namespace#matches} takes them. */
    public Fallbacks except(List<String> patterns) {
        return new Fallbacks(rules, patterns, exceptsPersistent);
    }

    public Fallbacks exceptPersistent() {
        return new Fallbacks(rules, exceptions, true);
    }

    /** Whether no source lends its persistent entries, and an application with an own one never fails over. */
    public boolean exceptsPersistent() {
        return exceptsPersistent;
    }

    private static Rule rule(String text) {
        if (text.startsWith("except:")) {
            throw new IllegalArgumentException("exceptions have their own key, fallback-except");
        }
        String[] sides = text.split("[=:]", 2);
        if (sides.length < 2 || sides[1].isBlank()) {
            throw new IllegalArgumentException("'" + text + "' names no fallback");
        }
        NamespacePattern pattern = NamespacePattern.parse(sides[0]);
        Set<Namespace> joined = new LinkedHashSet<>();
        Set<Namespace> others = new LinkedHashSet<>();
        for (String word : sides[1].strip().split("[\\s,]+", -1)) {
            if (word.equals("+")) {
                throw new IllegalArgumentException(
                        "'" + text + "' has a + without a name; write +NAME without a blank");
            }
            boolean joins = word.startsWith("+");
            Namespace lender = namespace(joins ? word.substring(1) : word);
            (joins ? joined : others).add(lender);
            if (joined.contains(lender) && others.contains(lender)) {
                throw new IllegalArgumentException("'" + text + "' names " + lender + " with and without +");
            }
        }
        List<Namespace> lenders =
                Stream.concat(joined.stream(), others.stream()).toList();
        if (lenders.stream().anyMatch(lender -> lender.name().equals(pattern.text()))) {
            throw new IllegalArgumentException(pattern + " cannot be its own fallback");
        }
        return new Rule(pattern, lenders, List.copyOf(joined));
    }

    private static Namespace namespace(String name) {
        if (!Namespace.isName(name)) {
            throw new IllegalArgumentException(Namespace.whyNoName(name));
        }
        return new Namespace(name);
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** The fallbacks of a namespace, in order. The {@link #joined} ones come first. */
    public List<Namespace> of(Namespace borrower) {
        Rule rule = ruleOf(borrower);
        return rule == null ? List.of() : rule.lenders;
    }

    /** The fallbacks with a {@code +}, whose instances a namespace lists beside its own. */
    public List<Namespace> joined(Namespace borrower) {
        Rule rule = ruleOf(borrower);
        return rule == null ? List.of() : rule.joined;
    }

    /** A pattern does not apply to the fallbacks that it names. */
    private @Nullable Rule ruleOf(Namespace borrower) {
        for (Rule rule : rules) {
            if (rule.pattern.matches(borrower.name()) && !rule.lenders.contains(borrower)) {
                return rule;
            }
        }
        return null;
    }

    /**
     * Whether a namespace must not borrow an application.
     *
     * @param application in upper case; a prefix of any namespace is ignored
     */
    public boolean excepts(Namespace borrower, String application) {
        return exceptions(borrower).matches(Namespace.shown(application));
    }

    public Exceptions exceptions(Namespace borrower) {
        if (exceptions.isEmpty()) {
            return new Exceptions(exceptions, exceptsPersistent);
        }
        String name = borrower.name().toUpperCase(Locale.ROOT);
        return new Exceptions(
                exceptions.stream()
                        .filter(pattern -> !pattern.contains("/")
                                || ApplicationPattern.matches(pattern.substring(0, pattern.indexOf('/')), name))
                        .map(Namespace::shown)
                        .toList(),
                exceptsPersistent);
    }

    /** Explains each exception that cannot apply, although it is a valid pattern. */
    List<String> mistakenExceptions() {
        List<String> mistakes = new ArrayList<>();
        for (String pattern : isEmpty() ? List.<String>of() : exceptions) {
            String start = pattern.split("[/:]", 2)[0];
            if (start.equals(pattern) || !Namespace.isName(start)) {
                continue;
            }
            boolean borrows = !of(new Namespace(start)).isEmpty();
            String quoted = "the pattern '" + Excerpt.of(pattern, 80) + "' ";
            if (pattern.contains("/") && !borrows) {
                mistakes.add(quoted
                        + "names a namespace without a fallback. Write the namespace that falls back before the slash");
            } else if (!pattern.contains("/") && namedBorrowers().anyMatch(new Namespace(start)::equals)) {
                mistakes.add(quoted + "has a colon after a namespace. Write NAMESPACE/APP");
            }
        }
        return mistakes;
    }

    /** The namespaces that have a rule without a star. */
    public Stream<Namespace> namedBorrowers() {
        return rules.stream()
                .map(rule -> rule.pattern.text())
                .filter(Namespace::isName)
                .map(Namespace::new);
    }

    /** All fallbacks that the rules name, sorted. */
    public List<Namespace> lenders() {
        return List.copyOf(lenders);
    }

    /** Whether a rule names this namespace as a fallback. */
    public boolean lends(Namespace namespace) {
        return lenders.contains(namespace);
    }

    /** Whether a rule names this namespace with a {@code +}. */
    public boolean isJoined(Namespace namespace) {
        return rules.stream().anyMatch(rule -> rule.joined.contains(namespace));
    }

    /** The same text for every spelling of the same rules, without the exceptions. */
    @Override
    public String toString() {
        return rules.stream()
                .map(rule -> rule.lenders.stream()
                        .map(lender -> (rule.joined.contains(lender) ? "+" : "") + lender.name())
                        .collect(Collectors.joining(" ", rule.pattern + "=", "")))
                .collect(Collectors.joining("; "));
    }
}
