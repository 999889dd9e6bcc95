package io.rollcall.server.platform.access;

import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which virtual addresses (VIPs) a caller may register. Spring finds instances by VIP, so a foreign VIP takes
 * the traffic of another application. Thread-safe.
 *
 * @param isRegistered tests whether an application has instances, also in a fallback
 */
public record VipRules(boolean isStrict, Credentials credentials, Predicate<StoredName> isRegistered) {
    /**
     * The VIPs outside a caller's patterns, as the caller wrote them.
     *
     * @param tolerated VIPs that no other identity or application has; empty with {@code access.strict-vips}
     */
    public record Foreign(List<String> refused, List<String> tolerated) {
        static final Foreign NONE = new Foreign(List.of(), List.of());

        /** Explains the refused VIPs. */
        public String refusal(Identity caller) {
            return "'" + caller.name() + "' may not use " + withRemedy(caller, refused);
        }

        /** Explains the tolerated VIPs. */
        public String advice(Identity caller) {
            return "access.strict-vips would refuse " + withRemedy(caller, tolerated);
        }

        private static String withRemedy(Identity caller, List<String> vips) {
            String more = vips.size() == 1 ? "" : " and " + (vips.size() - 1) + " more";
            String added = vips.stream().map(VipRules::upper).distinct().collect(Collectors.joining(","));
            return "the virtual address " + Excerpt.of(vips.get(0)) + more
                    + ". This line in the access file would permit it: " + caller.name() + " " + caller.scopedRole()
                    + "="
                    + caller.patternText() + "," + added + " HASH";
        }
    }

    /** Only the role {@code register} has patterns. All others that may register may use every VIP. */
    public Foreign check(Identity caller, Namespace namespace, Vips vips) {
        if (caller.role() != Role.REGISTER) {
            return Foreign.NONE;
        }
        Set<String> outside = new LinkedHashSet<>();
        addOutside(caller, namespace, vips.plain(), outside);
        addOutside(caller, namespace, vips.secure(), outside);
        if (outside.isEmpty()) {
            return Foreign.NONE;
        }
        List<String> refused = new ArrayList<>();
        List<String> tolerated = new ArrayList<>();
        for (String vip : outside) {
            boolean isRefused = isStrict
                    || belongsToOthers(StoredName.of(namespace, vip), caller)
                    || belongsToOthers(StoredName.of(namespace, folded(vip)), caller);
            (isRefused ? refused : tolerated).add(vip);
        }
        return new Foreign(refused, tolerated);
    }

    private static void addOutside(Identity caller, Namespace namespace, @Nullable String list, Set<String> outside) {
        if (list == null) {
            return;
        }
        for (String element : list.split(",", -1)) {
            // Some clients strip the elements of the list.
            String vip = element.strip();
            if (!vip.isEmpty() && !caller.mayChange(StoredName.of(namespace, vip))) {
                outside.add(vip);
            }
        }
    }

    private boolean belongsToOthers(StoredName name, Identity caller) {
        return !caller.mayChange(name) && (credentials.isReserved(name, caller) || isRegistered.test(name));
    }

    private static String upper(String vip) {
        return vip.toUpperCase(Locale.ROOT);
    }

    /** Clients that ignore case also equate letters that only share a lower case, such as K and the Kelvin sign. */
    private static String folded(String vip) {
        StringBuilder lower = new StringBuilder(vip.length());
        vip.codePoints().map(Character::toLowerCase).forEach(lower::appendCodePoint);
        return upper(lower.toString());
    }
}
