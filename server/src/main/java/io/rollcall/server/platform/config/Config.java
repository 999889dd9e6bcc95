package io.rollcall.server.platform.config;

import io.rollcall.client.settings.Setting;
import io.rollcall.client.settings.Settings;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.model.Member;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.config.rules.ApplicationPatterns;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.logging.Secrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effective configuration: for each key a value and its source. {@link SettingSources} has the precedence. Immutable.
 */
public final class Config {
    private static final Logger log = LoggerFactory.getLogger(Config.class);

    /** A word with a URL. A path may contain {@code @} too, and stays as it is. */
    private static final Pattern WORD = Pattern.compile("//[^\\s;]+");

    private final Map<Key<?>, Value> settings;
    private final SettingSources sources;
    private @Nullable InetAddress bindAddress;

    /**
     * The value of one key.
     *
     * @param source where the value comes from, in words, such as {@code flag --port}
     */
    public record Value(String text, Object value, String source) {}

    private Config(SettingSources sources, Map<Key<?>, Value> settings) {
        this.sources = sources;
        this.settings = settings;
    }

    /**
     * Reads all sources and applies their precedence. Logs a warning for each part that is ignored.
     *
     * @param flags values from the command line, by key name
     * @throws InvalidConfigException if a key is unknown or a value is not allowed
     */
    public static Config resolve(
            KeyTable keys, Optional<Path> file, Map<String, String> environment, Map<String, String> flags) {
        return resolve(keys, file, environment, flags, config -> {});
    }

    /** Same as the other {@code resolve}, with further checks that throw {@link InvalidConfigException}. */
    public static Config resolve(
            KeyTable keys,
            Optional<Path> file,
            Map<String, String> environment,
            Map<String, String> flags,
            Consumer<Config> checks) {
        SettingSources sources = new SettingSources(keys, file, environment, flags);
        Config config = new Config(sources, sources.values(log::warn, log::info));
        config.requireConsistent();
        checks.accept(config);
        config.logWarnings();
        return config;
    }

    private void logWarnings() {
        List<Member> members = get(Keys.RAFT_MEMBERS);
        if (members.size() > 1 && get(Keys.RAFT_KEY_FILE).isPresent()) {
            members.stream()
                    .filter(member -> member.host().contains("_"))
                    .forEach(member -> log.warn(
                            "raft.members: the other members cannot connect to {}: the host name has an underscore,"
                                    + " which Java rejects with TLS. Give the host an alias without one, or write its IP"
                                    + " address",
                            member.address()));
        }
    }

    /**
     * Returns the settings that a file has, as text for a YAML file. It does not check or expand them.
     *
     * @throws InvalidConfigException if the file cannot be read, or has an unknown key
     */
    public static Map<Key<?>, String> writtenIn(KeyTable keys, Path file) {
        Map<String, RawValue> found = ConfigFile.read(keys, file, new ArrayList<>());
        UnknownKeys.requireNone(keys, found);
        Map<Key<?>, String> written = new LinkedHashMap<>();
        found.forEach((name, given) -> {
            if (given.text() != null) {
                written.put(keys.get(name), ValueExpansion.forYaml(keys.get(name), given));
            }
        });
        return written;
    }

    /** Returns the defaults, overridden by the given values of core keys. For tests and embedding. */
    public static Config of(Map<String, String> values) {
        return resolve(KeyTable.CORE, Optional.empty(), Map.of(), values);
    }

    /**
     * Returns the path {@code NAME+KIND} in {@code data-dir}. It lies outside the node's own directory, so
     * the Raft store ignores it. It cannot collide with another node's directory, because node names
     * contain no plus sign.
     */
    public Path nodeFile(String kind) {
        return get(Keys.DATA_DIR).resolve(get(Keys.NAME) + "+" + kind);
    }

    /** Checks rules that involve several keys. */
    private void requireConsistent() {
        if (get(Keys.ACCESS_FILE).isEmpty()) {
            sources.eurekaLogin().ifPresent(variable -> {
                throw new InvalidConfigException(
                        "environment variable " + variable
                                + " sets credentials of a Eureka server, but this node would ask for none; give it an access.file (see docs/security.md), or remove the variable");
            });
        }
        Exposure.requirePermitted(this, bindAddress());
        if (!get(Keys.ISSUERS).isEmpty() && get(Keys.ACCESS_FILE).isEmpty()) {
            throw new InvalidConfigException(named(Keys.ISSUERS)
                    + " need access.file, whose lines give tokens their roles; see docs/identity.md");
        }
        if (!get(Keys.PEERS).isEmpty() && get(Keys.CLUSTER_SECRET_FILE).isEmpty()) {
            throw new InvalidConfigException(named(Keys.PEERS)
                    + " need cluster-secret-file, by which the nodes know each other; make one with: openssl"
                    + " rand -hex 32 > cluster-secret, and give every node a copy");
        }
        if (!get(Keys.EUREKA_PEERS).isEmpty()
                && !get(Keys.FALLBACK).of(Namespace.PUBLIC).isEmpty()) {
            throw new InvalidConfigException(named(Keys.FALLBACK)
                    + " gives public a fallback, and the Eureka servers of " + named(Keys.EUREKA_PEERS)
                    + " would copy the instances of a fallback as their own; remove one of the two");
        }
        if (!get(Keys.PERSISTENT_APPLICATIONS).isEmpty()
                && !get(Keys.PEERS).isEmpty()
                && get(Keys.RAFT_MEMBERS).isEmpty()) {
            throw new InvalidConfigException(named(Keys.PERSISTENT_APPLICATIONS)
                    + " need raft.members, because a node with peers stores no persistent entries without them");
        }
        for (Key<List<String>> key :
                List.of(Keys.PERSISTENT_APPLICATIONS, Keys.OUTAGES_REQUIRED, Keys.OUTAGES_OPTIONAL)) {
            requireNoMistake(key, ApplicationPatterns.mistakes(get(key)));
        }
        requireNoMistake(Keys.HEALTH_CHECKS, get(Keys.HEALTH_CHECKS).mistakes());
        requireNoMistake(Keys.FALLBACK_EXCEPT, fallbacks().mistakenExceptions());
    }

    private void requireNoMistake(Key<?> key, List<String> mistakes) {
        if (!mistakes.isEmpty()) {
            throw new InvalidConfigException(named(key) + ": " + mistakes.get(0));
        }
    }

    /** The configuration file, if there is one. */
    public Optional<Path> file() {
        return sources.path();
    }

    /** Says which parts of the file the node ignores or may misread. No warning has a secret. */
    public List<String> fileWarnings() {
        return sources.fileWarnings();
    }

    /**
     * Reads the file again, and returns the keys that have another value there now.
     *
     * @throws InvalidConfigException if the file cannot be read, or has an unknown key or an invalid value
     */
    public List<Key<?>> changedInFile() {
        return sources.changedInFile();
    }

    /** Whether a flag or a variable sets the key, so that the file does not count. */
    public boolean isOverridden(Key<?> key) {
        return sources.overrides(key);
    }

    /** The rules of {@code fallback} with all exceptions. */
    public Fallbacks fallbacks() {
        Fallbacks rules = get(Keys.FALLBACK).except(get(Keys.FALLBACK_EXCEPT));
        return get(Keys.FALLBACK_EXCEPT_PERSISTENT) ? rules.exceptPersistent() : rules;
    }

    /** Returns the text by which nodes compare a shared key; empty for other keys. */
    public <T> Optional<String> sharedForm(Key<T> key) {
        return Optional.ofNullable(key.sharedForm()).map(form -> form.apply(get(key)));
    }

    /** Whether only this machine can reach the node. */
    public boolean isLoopback() {
        return bindAddress().isLoopbackAddress();
    }

    /** Resolves a name only once, so a running node needs no DNS for its own address. */
    public synchronized InetAddress bindAddress() {
        try {
            if (bindAddress == null) {
                bindAddress = InetAddress.getByName(get(Keys.BIND));
            }
            return bindAddress;
        } catch (UnknownHostException unknown) {
            throw new InvalidConfigException("bind: '" + get(Keys.BIND) + "' (from "
                    + setting(Keys.BIND).source() + ") is not known as an address; use " + Keys.BIND.allowed());
        }
    }

    @SuppressWarnings("unchecked") // each value was read by its own key
    public <T> T get(Key<T> key) {
        return (T) setting(key).value();
    }

    /** Returns the settings that a record of another module declares; see {@link Setting}. */
    public <R extends Record> R get(Class<R> type) {
        return Settings.create(type, component -> {
            Key<?> key =
                    KeyTable.CORE.find(component.getAnnotation(Setting.class).key());
            return key == null ? Settings.defaultOf(component) : get(key);
        });
    }

    /** The name of a key and the source of its value, to begin a message about it. */
    public String named(Key<?> key) {
        return key.name() + " (from " + setting(key).source() + ")";
    }

    /** Returns the default for a key that this configuration was read without. */
    public Value setting(Key<?> key) {
        Value known = settings.get(key);
        return known != null ? known : new Value(key.fallback(), key.read(key.fallback(), "default"), "default");
    }

    /** The keys that this configuration was read with. */
    public List<Key<?>> keys() {
        return List.copyOf(settings.keySet());
    }

    /** One line for each key, with its value and source. */
    public List<String> describe() {
        int width = keys().stream().mapToInt(key -> key.name().length()).max().orElse(1);
        String format = "%-" + width + "s %-16s (%s)";
        return settings.keySet().stream()
                .map(key -> String.format(
                        format, key.name(), shown(key), setting(key).source()))
                .toList();
    }

    /** Returns the value on one line, without secrets. Numbers and booleans are in their normal form. */
    public String shown(Key<?> key) {
        Value setting = setting(key);
        String text = setting.text();
        if (setting.value() instanceof Boolean || setting.value() instanceof Integer) {
            text = String.valueOf(setting.value());
        } else if (setting.value() instanceof CheckRules) {
            text = CheckRules.masked(text);
        } else if (text.contains("//")) {
            text = key.kind().hasNamedParts()
                    ? WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(AddressForm.masked(word.group())))
                    : AddressForm.masked(text);
        }
        return Secrets.hide(text.strip().replaceAll("\\s+", " "));
    }

    /** Whether the HTTP ports refuse clients without TLS. */
    public boolean needsTls() {
        return get(Keys.TLS_KEY_FILE).isPresent() && get(Keys.TLS_REQUIRED);
    }
}
