package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.UnusedSettings;
import io.rollcall.server.platform.config.Config;
import java.util.ArrayList;
import java.util.List;

/** Finds settings that are given and have no effect. */
record EffectCheck(Config config) implements Check {

    @Override
    public List<Finding> run() {
        UnusedSettings unused = new UnusedSettings(config);
        List<Finding> found = new ArrayList<>();
        unused.unmet()
                .forEach((key, because) -> found.add(Finding.problem(
                        key.name() + " has no effect, because " + because + ".",
                        "remove: " + new ConfigLine(config).now(key))));
        unused.ignored().forEach(each -> found.add(Finding.note(each.withDetail(), each.remedy())));
        return found.isEmpty() ? List.of(Finding.ok("A node that starts now would use every setting.")) : found;
    }
}
