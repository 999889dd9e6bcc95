package io.rollcall.server.cli.export;

import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The state of a running export, as {@code --json} prints it. */
record ExportStatus(Source rollcall, Target nacos) {
    /**
     * The side of Rollcall.
     *
     * @param current whether a node pushes its changes, and is not behind
     * @param retained the instances whose copies stay for a while, because Rollcall has lost its list
     */
    record Source(boolean current, int retained, List<String> problems) {}

    /**
     * The side of Nacos.
     *
     * @param instances the instances that Nacos should list
     * @param copied the copies that Nacos has accepted; ephemeral ones only on the present connection
     * @param registeredItself the instances that need no copy, because a Nacos client has registered their address
     */
    record Target(
            int instances, int services, int copied, int registeredItself, boolean connected, List<String> problems) {
        static Target sum(List<Target> parts) {
            return new Target(
                    parts.stream().mapToInt(Target::instances).sum(),
                    parts.stream().mapToInt(Target::services).sum(),
                    parts.stream().mapToInt(Target::copied).sum(),
                    parts.stream().mapToInt(Target::registeredItself).sum(),
                    parts.stream().allMatch(Target::connected),
                    parts.stream().flatMap(part -> part.problems.stream()).toList());
        }

        String line() {
            StringJoiner line = new StringJoiner(
                    "; ",
                    Words.counted(instances, "instance") + " of " + Words.counted(services, "service") + ": ",
                    "");
            line.add(
                    connected
                            ? String.format(Locale.ROOT, "%,d copied", copied)
                            : "no connection to Nacos, trying again");
            if (registeredItself > 0) {
                line.add(String.format(Locale.ROOT, "%,d registered at Nacos itself", registeredItself));
            }
            if (connected && !problems.isEmpty()) {
                line.add("problems in " + Words.counted(problems.size(), "service"));
            }
            return line.toString();
        }
    }

    String line() {
        StringJoiner line = new StringJoiner("; ").add(nacos.line());
        if (!rollcall.current) {
            line.add("Rollcall gives no current list, so the copies stay");
        }
        if (rollcall.retained > 0) {
            line.add("waiting for " + Words.counted(rollcall.retained, "instance") + " to register at Rollcall again");
        }
        return line.toString();
    }

    List<String> problems() {
        return Stream.concat(rollcall.problems.stream(), nacos.problems.stream())
                .toList();
    }
}
