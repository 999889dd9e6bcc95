package io.rollcall.server.platform.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads settings from environment variables that begin with {@code ROLLCALL_}. Rejects each unknown name, because no
 * measure of similarity tells a misspelled setting from a variable of another program.
 */
final class EnvironmentVariables {
    private static final String PREFIX = "ROLLCALL_";
    private static final String FILE = "ROLLCALL_CONFIG";

    /** Variables of the start script and of Compose, and the usual names in users' scripts. */
    private static final Pattern OF_SCRIPTS =
            Pattern.compile(PREFIX + "(JAVA_OPTS|HEAP_PERCENT|USER|HOME|JAR|VERSION|TOKEN)");

    /** Variables that Kubernetes sets for each Service, and Docker for each link. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(".+_(SERVICE_(HOST|PORT(_.+)?)|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://\\S+:[0-9]+\\s*");

    private EnvironmentVariables() {}

    /** Returns the values by key name, and adds warnings about the variables of other programs. */
    static Map<String, RawValue> read(KeyTable table, Map<String, String> environment, List<String> warnings) {
        Map<String, Key<?>> keys = new LinkedHashMap<>();
        table.all().forEach(key -> keys.put(key.environmentName(), key));
        Map<String, RawValue> found = new LinkedHashMap<>();
        List<String> links = new ArrayList<>();
        List<String> others = new ArrayList<>();
        new TreeMap<>(environment).forEach((variable, text) -> {
            if (!variable.startsWith(PREFIX)
                    || variable.equals(FILE)
                    || variable.equals(EurekaVariables.SWITCH)
                    || CommandVariable.isOne(variable)) {
                return;
            }
            Key<?> key = keys.get(variable);
            if (isServiceLink(variable, text)) {
                links.add(variable);
            } else if (key != null) {
                found.put(key.name(), RawValue.typed(text, "environment variable " + variable));
            } else if (OF_SCRIPTS.matcher(variable).matches()) {
                others.add(variable);
            } else {
                List<String> names = new ArrayList<>(keys.keySet());
                names.add(FILE);
                throw new InvalidConfigException("environment variable " + variable
                        + " sets nothing; the nearest name is " + NearNames.closest(variable, names)
                        + ", and rollcall help settings lists all. Rename or unset a variable of another program");
            }
        });
        warnOfServiceLinks(links, warnings);
        if (!others.isEmpty()) {
            warnings.add("these environment variables are not settings, so the node ignores them: "
                    + String.join(", ", others) + "; rollcall config lists the settings");
        }
        return found;
    }

    static void warnOfServiceLinks(List<String> links, List<String> warnings) {
        if (!links.isEmpty()) {
            warnings.add("ignored, because Kubernetes sets them for a Service: " + String.join(", ", links)
                    + "; enableServiceLinks: false in the pod's spec leaves them out");
        }
    }

    static boolean isServiceLink(String variable, String text) {
        return SERVICE_LINK.matcher(variable).matches()
                || (variable.endsWith("_PORT") && SERVICE_ADDRESS.matcher(text).matches());
    }
}
