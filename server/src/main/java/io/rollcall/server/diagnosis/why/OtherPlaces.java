package io.rollcall.server.diagnosis.why;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Recognises an application under the same name in another namespace or Nacos group, where people often look for it in
 * vain.
 */
public final class OtherPlaces {
    private static final String AFTER_GROUP = "@@";
    private static final int MOST_NAMED = 3;

    private OtherPlaces() {}

    /** Whether two applications differ only in their namespace or group. */
    public static boolean isElsewhere(StoredName wanted, StoredName other) {
        return !wanted.equals(other) && service(wanted).equals(service(other));
    }

    /** Returns a phrase such as "in the namespace dev and in the Nacos group PAY". */
    public static String describe(StoredName wanted, List<StoredName> found) {
        String named = found.stream()
                .limit(MOST_NAMED)
                .map(other -> describe(wanted, other))
                .collect(Collectors.joining(" and "));
        return found.size() > MOST_NAMED ? named + " and in " + (found.size() - MOST_NAMED) + " more" : named;
    }

    private static String describe(StoredName wanted, StoredName other) {
        String namespace = "the namespace " + other.namespace();
        if (group(wanted).equals(group(other))) {
            return "in " + namespace;
        }
        String group = "in the Nacos group " + Words.printable(group(other));
        return wanted.namespace().equals(other.namespace()) ? group : group + " of " + namespace;
    }

    /** Returns the arguments by which a command names the other application. A variable may name the wanted namespace. */
    public static String arguments(StoredName wanted, StoredName other) {
        boolean isAllPublic = wanted.namespace().isPublic() && other.namespace().isPublic();
        return (isAllPublic ? "" : "--namespace " + other.namespace() + " ") + Words.argument(other.shown());
    }

    private static String service(StoredName stored) {
        String name = stored.shown();
        int end = name.indexOf(AFTER_GROUP);
        return end < 0 ? name : name.substring(end + AFTER_GROUP.length());
    }

    private static String group(StoredName stored) {
        String name = stored.shown();
        int end = name.indexOf(AFTER_GROUP);
        return end < 0 ? "DEFAULT_GROUP" : name.substring(0, end);
    }
}
