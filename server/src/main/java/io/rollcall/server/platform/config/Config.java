package io.rollcall.server.platform.config;

import io.rollcall.client.settings.Setting;
import io.rollcall.client.settings.Settings;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.model.Member;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.logging.Secrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
 * The effective configuration: for each key a value and its source. A flag overrides the environment, which overrides
 * the file, which overrides the default. Immutable.
 */
public final class Config {
    private static final Logger log = LoggerFactory.getLogger(Config.class);

    /** A word with a URL. A path may contain {@code @} too, and stays as it is. */
    private static final Pattern WORD = Pattern.compile("//[^\\s;]+");

    private final Map<Key<?>, Value> settings;
    private final List<String> droppedVariables;
    private @Nullable InetAddress bindAddress;

    /**
     * The value of one key.
     *
     * @param source where the value comes from, in words, such as {@code flag --port}
     */
    public record Value(String text, Object value, String source) {}

    private Config(Map<Key<?>, Value> settings, List<String> droppedVariables) {
        this.settings = settings;
        this.droppedVariables = List.copyOf(droppedVariables);
    }

    /**
     * Reads all sources and applies their precedence. Logs a warning for each part that is ignored, and for each value
     * that stays as the first release read it.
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
        try {
            return read(keys, file, environment, flags, List.of()).checked(checks);
        } catch (InvalidConfigException wrong) {
            // Earlier releases started without these variables, so their expansion must not stop a node.
            List<String> expanded = EnvironmentVariables.needingExpansion(keys, environment);
            if (expanded.isEmpty()) {
                throw wrong;
            }
            Map<String, String> rest = new HashMap<>(environment);
            expanded.forEach(rest::remove);
            Config config = read(keys, file, rest, flags, expanded).checked(checks);
            log.warn("ignored: {}, because {}", String.join(", ", expanded), wrong.getMessage());
            return config;
        }
    }

    private static Config read(
            KeyTable keys,
            Optional<Path> file,
            Map<String, String> environment,
            Map<String, String> flags,
            List<String> removed) {
        List<String> warnings = new ArrayList<>();
        List<String> dropped = new ArrayList<>(removed);
        Map<String, RawValue> found = new LinkedHashMap<>(EurekaVariables.read(environment, warnings, dropped));
        Optional<Path> path = file.map(ConfigFile::locate);
        path.ifPresent(named -> found.putAll(ConfigFile.read(keys, named, warnings)));
        EnvironmentVariables.read(keys, environment, warnings, dropped).forEach((name, variable) -> {
            RawValue overridden = found.put(name, variable);
            if (overridden != null
                    && overridden.isFromFile()
                    && overridden.text() != null
                    && !flags.containsKey(name)
                    && !ValueExpansion.meanTheSame(keys.get(name), overridden, variable, environment)) {
                // The warning omits both values, because they may contain secrets.
                warnings.add(name + " (from " + overridden.source() + ") has no effect, because the "
                        + variable.source() + " overrides it with another value");
            }
        });
        flags.forEach((name, text) -> found.put(name, RawValue.ofFlag(text, "flag --" + name)));
        UnknownKeys.requireNone(keys, found);
        ValueExpansion expansion = new ValueExpansion(environment, warnings);
        found.replaceAll((name, given) -> expansion.replace(keys.get(name), given));
        LegacyValues.keepWhereNeeded(keys, found, warnings);
        warnings.forEach(log::warn);
        path.ifPresent(named -> found.replaceAll((name, given) ->
                given.isFromFile() ? NamedPaths.besideConfig(keys.get(name), given, named, log::info) : given));
        return new Config(withDefaults(keys, found), dropped);
    }

    /** Returns the defaults, overridden by the given values of core keys. For tests and embedding. */
    public static Config of(Map<String, String> values) {
        return resolve(KeyTable.CORE, Optional.empty(), Map.of(), values);
    }

    private static Map<Key<?>, Value> withDefaults(KeyTable keys, Map<String, RawValue> found) {
        Map<Key<?>, Value> settings = new LinkedHashMap<>();
        for (Key<?> key : keys.all()) {
            RawValue given = found.get(key.name());
            String written = given == null ? null : given.text();
            String text = written == null ? key.fallback() : written;
            String source = given == null || written == null ? "default" : given.source();
            settings.put(key, new Value(text, key.read(text, source), source));
        }
        return settings;
    }

    /**
     * Returns the path {@code NAME+KIND} in {@code data-dir}. It lies outside the node's own directory, so earlier
     * releases and the Raft store ignore it. It cannot collide with another node's directory, because node names
     * contain no plus sign.
     */
    public Path nodeFile(String kind) {
        return get(Keys.DATA_DIR).resolve(get(Keys.NAME) + "+" + kind);
    }

    /** Checks rules that involve several keys. */
    private Config checked(Consumer<Config> more) {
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
                    + " would copy borrowed instances as their own; remove one of the two");
        }
        List<Member> members = get(Keys.RAFT_MEMBERS);
        if (members.size() > 1 && get(Keys.RAFT_KEY_FILE).isPresent()) {
            members.stream()
                    .filter(member -> member.host().contains("_"))
                    .forEach(member -> log.warn(
                            "raft.members: the other members cannot connect to {}: the host name has an underscore,"
                                    + " which Java refuses with TLS. Give the host an alias without one, or write its IP"
                                    + " address",
                            member.address()));
        }
        more.accept(this);
        return this;
    }

    /** The names of the environment variables that are ignored, because their values are invalid or their names misspelled. */
    public List<String> droppedVariables() {
        return droppedVariables;
    }

    /** Throws {@link InvalidConfigException} if the variable of a guard is dropped, unless a flag overrides it. */
    public void requireUsableVariable(Key<?> guard) {
        if (droppedVariables.contains(guard.environmentName())
                && !setting(guard).source().startsWith("flag ")) {
            throw new InvalidConfigException(guard.name() + " (from environment variable " + guard.environmentName()
                    + ") is invalid; use " + guard.allowed());
        }
    }

    /** One sentence for each dropped variable. It leaves out the value, which may have a secret. */
    public List<String> warnings() {
        return droppedVariables.stream()
                .map(name -> "the environment variable " + name
                        + " is ignored; rollcall config and the log of the start say why")
                .toList();
    }

    /** The rules of {@code fallback} with the exceptions of {@code fallback-except}. */
    public Fallbacks fallbacks() {
        return get(Keys.FALLBACK).except(get(Keys.FALLBACK_EXCEPT));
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
