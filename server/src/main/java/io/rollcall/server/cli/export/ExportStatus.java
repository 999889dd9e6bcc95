package io.rollcall.server.cli.export;

import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * The state of a running export, as {@code --json} prints it.
 *
 * @param instances the instances that Nacos should list
 * @param copied those that Nacos has accepted on the present connection
 * @param registeredAtNacos those that need no copy, because a Nacos client has registered their address
 */
record ExportStatus(
        int instances,
        int services,
        int copied,
        int registeredAtNacos,
        boolean readsRollcall,
        boolean reachesNacos,
        List<String> problems) {
    String line() {
        StringJoiner line = new StringJoiner(
                "; ", Words.counted(instances, "instance") + " of " + Words.counted(services, "service") + ": ", "");
        line.add(
                reachesNacos
                        ? String.format(Locale.ROOT, "%,d copied", copied)
                        : "no connection to Nacos, trying again");
        if (registeredAtNacos > 0) {
            line.add(String.format(Locale.ROOT, "%,d registered at Nacos itself", registeredAtNacos));
        }
        if (reachesNacos && !problems.isEmpty()) {
            line.add("Nacos refuses changes of " + Words.counted(problems.size(), "service"));
        }
        if (!readsRollcall) {
            line.add("Rollcall gives no current list, so the copies stay");
        }
        return line.toString();
    }
}
