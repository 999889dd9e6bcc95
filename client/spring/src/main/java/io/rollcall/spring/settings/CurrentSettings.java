package io.rollcall.spring.settings;

import io.rollcall.spring.RollcallProperties;
import io.rollcall.spring.eureka.EurekaSettings;
import io.rollcall.spring.eureka.PropertyLookup;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The properties in force. Logs once what becomes of each Eureka setting. Thread-safe. */
public final class CurrentSettings {
    private static final Logger log = LoggerFactory.getLogger(CurrentSettings.class);

    private final SettingsReader reader;
    private final Set<String> logged = new HashSet<>();
    private volatile RollcallProperties properties;

    public CurrentSettings(SettingsReader reader) {
        this.reader = reader;
        this.properties = read();
    }

    public RollcallProperties get() {
        return properties;
    }

    /** Reads the properties again. If one is invalid, it throws, and the old ones stay in force. */
    public synchronized RollcallProperties reload() {
        properties = read();
        return properties;
    }

    private RollcallProperties read() {
        RollcallProperties next = reader.read();
        var unusedSettings = Connection.settings(next).build();
        var unusedStatus = InitialStatus.of(next);
        PropertyLookup lookup = reader.lookup();
        EurekaSettings eureka = new EurekaSettings(lookup);
        unlogged(eureka.used()).forEach(log::info);
        unlogged(eureka.warnings()).forEach(log::warn);
        if (lookup.isSet(SettingsReader.PREFIX + ".servers")
                && !next.serversByZone().isEmpty()) {
            unlogged(List.of(
                            SettingsReader.PREFIX + ".servers is set, so servers-by-zone adds no server; set only one"))
                    .forEach(log::warn);
        }
        return next;
    }

    private List<String> unlogged(List<String> lines) {
        return lines.stream().filter(logged::add).toList();
    }
}
