package io.rollcall.server.platform.access;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which virtual addresses (VIPs) a caller may register. Spring finds instances by VIP, so an instance that
 * registers another application's VIP would receive that application's traffic. Thread-safe.
 *
 * @param isRegistered tests whether an application has instances, in its own namespace or in a fallback
 */
public record VipRules(boolean isStrict, Credentials credentials, Predicate<StoredName> isRegistered) {
    /**
     * The VIPs that match none of a caller's application patterns, spelled as the caller sent them.
     *
     * @param tolerated the VIPs that are accepted with a warning, because no other identity or application has them
     */
    public record Foreign(List<String> refused, List<String> tolerated) {
        static final Foreign NONE = new Foreign(List.of(), List.of());

        /** Explains the refused VIPs. */
        public String refusal(Identity caller) {
            return "'" + caller.name() + "' may not use " + withRemedy(caller, refused);
        }

        /** Explains the tolerated VIPs. */
        public String advice(Identity caller) {
            return "access.strict-vips would reject " + withRemedy(caller, tolerated);
        }

        private static String withRemedy(Identity caller, List<String> vips) {
            String more = vips.size() == 1 ? "" : " and " + (vips.size() - 1) + " more";
            String subject = "the virtual address " + Excerpt.of(vips.get(0)) + more;
            if (caller.hasProof()) {
                return subject
                        + ". One line of the access file must permit the application and all its virtual addresses";
            }
            RoleGrant grant = caller.grants().get(0);
            String added = vips.stream().map(VipRules::upper).distinct().collect(Collectors.joining(","));
            return subject
                    + ". This line in the access file would permit it: " + caller.name() + " " + grant.scopedRole()
                    + "="
                    + grant.patternText() + "," + added + " HASH";
        }
    }

    /**
     * Checks the VIPs of an application that the caller may change. A single grant must cover both the application and
     * all its VIPs.
     *
     * @param isListed whether the instance is listed with these VIPs already. It may then register again, so that an
     *     upgrade or a stricter setting takes no running instance out
     */
    public Foreign check(Identity caller, Instance instance, BooleanSupplier isListed) {
        StoredName application = StoredName.of(instance.key());
        Vips vips = instance.vips();
        Namespace namespace = application.namespace();
        Set<String> outside = Set.of();
        for (RoleGrant grant : caller.grants()) {
            if (grant.mayChange(application)) {
                outside = new LinkedHashSet<>();
                // Only REGISTER is limited by patterns. OPERATE and ADMIN may use any VIP.
                if (grant.role() == Role.REGISTER) {
                    addOutside(grant, namespace, vips.plain(), outside);
                    addOutside(grant, namespace, vips.secure(), outside);
                }
                if (outside.isEmpty()) {
                    return Foreign.NONE;
                }
            }
        }
        List<String> refused = new ArrayList<>();
        List<String> tolerated = new ArrayList<>();
        for (String vip : outside) {
            if (belongsToOthers(StoredName.of(namespace, vip), caller)
                    || belongsToOthers(StoredName.of(namespace, folded(vip)), caller)) {
                refused.add(vip);
            } else if (!isOwnAddress(vip, instance)) {
                boolean isRefused = caller.hasProof() || (isStrict && !isListed.getAsBoolean());
                (isRefused ? refused : tolerated).add(vip);
            }
        }
        return new Foreign(refused, tolerated);
    }

    /** Returns each application name under which callers find an instance: its own, and those of its VIPs. */
    public static Stream<StoredName> names(Instance instance) {
        Namespace namespace = Namespace.of(instance.key());
        Stream<StoredName> ofVips = Stream.of(
                        instance.vips().plain(), instance.vips().secure())
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(vip -> !vip.isEmpty())
                .flatMap(vip -> Stream.of(StoredName.of(namespace, vip), StoredName.of(namespace, folded(vip))));
        return Stream.concat(Stream.of(StoredName.of(instance.key())), ofVips);
    }

    private static void addOutside(RoleGrant grant, Namespace namespace, @Nullable String list, Set<String> outside) {
        if (list == null) {
            return;
        }
        for (String element : list.split(",", -1)) {
            // Some clients strip the elements of the list.
            String vip = element.strip();
            if (!vip.isEmpty() && !grant.mayChange(StoredName.of(namespace, vip))) {
                outside.add(vip);
            }
        }
    }

    /** Netflix's client, Seata, Helidon and Armeria send {@code HOST:PORT} unless a VIP is configured. */
    private static boolean isOwnAddress(String vip, Instance instance) {
        return vip.equals(instance.hostName() + ":" + instance.port().number())
                || vip.equals(instance.hostName() + ":" + instance.securePort().number());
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
