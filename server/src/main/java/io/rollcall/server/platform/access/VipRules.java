package io.rollcall.server.platform.access;

import io.rollcall.client.model.Vips;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which virtual addresses (VIPs) a caller may register. Spring finds instances by VIP, so a foreign VIP takes
 * the traffic of another application. Thread-safe.
 */
public final class VipRules {
    private final boolean isStrict;
    private final Credentials credentials;
    private final Predicate<String> isRegistered;

    /**
     * The VIPs outside a caller's patterns, as the caller wrote them.
     *
     * @param tolerated VIPs that no other identity or application has; empty with {@code access.strict-vips}
     */
    public record Foreign(List<String> refused, List<String> tolerated) {
        static final Foreign NONE = new Foreign(List.of(), List.of());
    }

    /** @param isRegistered tests whether an application has instances; the name is in upper case */
    VipRules(boolean isStrict, Credentials credentials, Predicate<String> isRegistered) {
        this.isStrict = isStrict;
        this.credentials = credentials;
        this.isRegistered = isRegistered;
    }

    /** Only the role {@code register} has patterns. All others that may register may use every VIP. */
    public Foreign check(Identity caller, Vips vips) {
        if (caller.role() != Role.REGISTER) {
            return Foreign.NONE;
        }
        Set<String> outside = new LinkedHashSet<>();
        addOutside(caller, vips.plain(), outside);
        addOutside(caller, vips.secure(), outside);
        if (outside.isEmpty()) {
            return Foreign.NONE;
        }
        List<String> refused = new ArrayList<>();
        List<String> tolerated = new ArrayList<>();
        for (String vip : outside) {
            boolean isRefused = isStrict || belongsToOthers(upper(vip), caller) || belongsToOthers(folded(vip), caller);
            (isRefused ? refused : tolerated).add(vip);
        }
        return new Foreign(refused, tolerated);
    }

    private static void addOutside(Identity caller, @Nullable String list, Set<String> outside) {
        if (list == null) {
            return;
        }
        for (String element : list.split(",", -1)) {
            // Some clients strip the elements of the list.
            String vip = element.strip();
            if (!vip.isEmpty() && !caller.mayChange(upper(vip))) {
                outside.add(vip);
            }
        }
    }

    private boolean belongsToOthers(String name, Identity caller) {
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
