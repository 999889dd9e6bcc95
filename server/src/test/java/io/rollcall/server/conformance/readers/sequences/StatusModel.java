package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Claim;
import io.rollcall.server.conformance.readers.clients.Shown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What callers see of one instance, by docs/internals/status.md. {@link InstanceModel} decides when the operator's
 * settings end.
 */
final class StatusModel {
    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final String OUT = "OUT_OF_SERVICE";
    private static final String UNKNOWN = "UNKNOWN";

    private static final String OVERRIDE = "override";
    private static final String WEIGHT = "weight";

    /** The override, the weight and the metadata of an operator. */
    private final Map<String, Setting> settings = new TreeMap<>();

    private final Map<String, String> ownMetadata = new TreeMap<>();
    private String report = UP;

    /** The status of the override that has replaced the report. */
    private @Nullable String replacement;

    private boolean isHealthy = true;
    private int ownWeight;
    private boolean asksForCheck;

    boolean isPersistent;
    boolean isPortClosed;

    private record Setting(String value, boolean isOfNacosUpdate) {}

    Shown shown() {
        return shown(failsCheck());
    }

    Shown shown(boolean failsCheck) {
        Map<String, String> metadata = new TreeMap<>(ownMetadata);
        settings.forEach((name, setting) -> metadata.put(name, setting.value));
        metadata.keySet().removeAll(Set.of(OVERRIDE, WEIGHT));
        if (isPersistent) {
            metadata.put(Shown.REGISTRAR, "127.0.0.1");
        }
        int weight = setting(WEIGHT).map(Integer::parseInt).orElse(ownWeight);
        return new Shown(status(weight, failsCheck), weight, metadata);
    }

    boolean isDrained() {
        return setting(OVERRIDE).equals(Optional.of(OUT));
    }

    /** The first table, row by row. */
    private String status(int weight, boolean failsCheck) {
        Optional<String> override = setting(OVERRIDE);
        String reports = reports();
        if (reports.equals("STARTING") || reports.equals(UNKNOWN)) {
            return reports;
        }
        if (reports.equals(DOWN) && weight != 0) {
            return DOWN;
        }
        if (override.isPresent() && !override.get().equals(UP)) {
            return override.get();
        }
        if (weight == 0) {
            return OUT;
        }
        if (override.isPresent()) {
            return isDownAndOut() ? DOWN : UP;
        }
        return report.equals(UP) && failsCheck ? DOWN : report;
    }

    private String reports() {
        return Objects.requireNonNullElse(replacement, report);
    }

    /** Whether a Nacos client reports that it is unhealthy, and also disabled or without weight. */
    private boolean isDownAndOut() {
        return !isHealthy && (report.equals(OUT) || ownWeight == 0);
    }

    private void replaceReport(String status) {
        if (!Set.of(UP, OUT).contains(reports()) && !isDownAndOut()) {
            replacement = status;
        }
    }

    private Optional<String> setting(String name) {
        return Optional.ofNullable(settings.get(name)).map(Setting::value);
    }

    boolean failsCheck() {
        return isChecked() && isPortClosed;
    }

    boolean isChecked() {
        return asksForCheck && isPersistent;
    }

    /** Whether Eureka's first rule would keep the report against this registration. */
    boolean resists(Claim claim) {
        return !settings.containsKey(OVERRIDE)
                && !report.equals(claim.status())
                && Set.of(UP, OUT).containsAll(List.of(report, claim.status()));
    }

    void register(Claim claim, boolean keepsReport) {
        report = keepsReport ? report : claim.status();
        replacement = null;
        isHealthy = claim.isHealthy();
        ownWeight = claim.weight();
        ownMetadata.clear();
        ownMetadata.put("version", claim.version());
        asksForCheck = claim.checkPort() != 0;
    }

    void changeMode() {
        isPersistent = !isPersistent;
        if (isPersistent && report.equals(UNKNOWN)) {
            report = reports();
        }
    }

    void override(String status) {
        override(new Setting(status, false));
    }

    private void override(Setting override) {
        settings.put(OVERRIDE, override);
        if (!override.value.equals(OUT)) {
            replaceReport(override.value);
        }
    }

    void removeOverride() {
        settings.remove(OVERRIDE);
        replacement = null;
    }

    void eurekaOverride(String status) {
        if (!status(ownWeight, false).equals(status)
                || !status(ownWeight, failsCheck()).equals(status)) {
            override(status);
            replaceReport(status);
        } else if (isPersistent && status.equals(OUT)) {
            override(OUT);
        }
    }

    void eurekaRemoveOverride(String nextReport) {
        if (settings.containsKey(OVERRIDE)) {
            removeOverride();
            report = nextReport;
            isHealthy = true;
        }
    }

    void eurekaMetadata(Map<String, String> entries) {
        ownMetadata.putAll(entries);
    }

    void set(String name, String value) {
        if (!value.equals("none")) {
            settings.put(name, new Setting(value, false));
        } else {
            settings.remove(name);
        }
    }

    void nacosValue(String name, String value) {
        if (value.equals(ownMetadata.get(name))) {
            settings.remove(name);
        } else {
            settings.put(name, new Setting(value, true));
        }
    }

    void nacosEnabled(boolean isEnabled) {
        if (!isEnabled) {
            override(new Setting(OUT, true));
        } else if (!report.equals(OUT)) {
            removeOverride();
        } else if (isPersistent && asksForCheck) {
            removeOverride();
            report = isHealthy ? UP : DOWN;
        } else {
            override(new Setting(UP, true));
        }
    }

    void nacosHealthy(boolean healthy) {
        isHealthy = healthy;
        replacement = null;
        report = report.equals(OUT) ? OUT : healthy ? UP : DOWN;
    }

    /** A beat makes an instance healthy, unless an override has done so. */
    void nacosBeat() {
        if (!isHealthy) {
            nacosHealthy(true);
        }
    }

    boolean hasSettings() {
        return !settings.isEmpty();
    }

    boolean hasSettings(boolean ofNacosUpdate) {
        return settings.values().stream().anyMatch(setting -> setting.isOfNacosUpdate == ofNacosUpdate);
    }

    void endSettings(boolean ofNacosUpdate) {
        settings.values().removeIf(setting -> setting.isOfNacosUpdate == ofNacosUpdate);
        if (!settings.containsKey(OVERRIDE)) {
            replacement = null;
        }
    }
}
