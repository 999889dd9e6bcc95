package io.rollcall.client.wire;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the fields of an instance while a document is read, in any order, and then validates them as a whole. The
 * JSON and the XML reader both fill it, so that both formats have the same rules. Not thread-safe.
 *
 * <p>Defaults are those of Eureka. Field names are those of the JSON format.
 */
public final class InstanceDraft {
    private static final Set<String> TEXT_FIELDS = names("""
            instanceId hostName app ipAddr status overriddenStatus overriddenstatus vipAddress secureVipAddress
            homePageUrl statusPageUrl healthCheckUrl secureHealthCheckUrl sid countryId appGroupName asgName
            isCoordinatingDiscoveryServer lastUpdatedTimestamp lastDirtyTimestamp actionType""");

    private static final Set<String> LEASE_FIELDS = names("""
            renewalIntervalInSecs durationInSecs
            registrationTimestamp lastRenewalTimestamp evictionTimestamp serviceUpTimestamp""");

    private final Map<String, String> text = new LinkedHashMap<>();
    private final Map<String, String> metadata = new LinkedHashMap<>();
    private final Map<String, Long> leaseTimes = new LinkedHashMap<>();
    private final PortDraft port;
    private final PortDraft securePort;
    private @Nullable DataCenter dataCenter;
    private String overriddenStatus = "UNKNOWN";

    public InstanceDraft() {
        this(false);
    }

    /** @param isNative whether ports may be plain numbers, and never get Eureka's default number for callers to use */
    InstanceDraft(boolean isNative) {
        port = new PortDraft("port", Port.DEFAULT_PLAIN, isNative);
        securePort = new PortDraft("securePort", Port.DEFAULT_SECURE, isNative);
    }

    private static Set<String> names(String separated) {
        return Set.of(separated.split("\\s", -1));
    }

    /** Sets a text field. Fields that {@link #isText} does not list have no effect. */
    public void text(String field, String value) {
        // Clients use two spellings of this field. If a document has both, the last one counts.
        if (field.equalsIgnoreCase("overriddenStatus")) {
            overriddenStatus = value;
        } else {
            text.put(field, value);
        }
    }

    /** Whether this text field is used; readers skip all others. */
    public static boolean isText(String field) {
        return TEXT_FIELDS.contains(field);
    }

    /** Whether this field of the lease is used; readers skip all others. */
    public static boolean isLease(String field) {
        return LEASE_FIELDS.contains(field);
    }

    public PortDraft port() {
        return port;
    }

    public PortDraft securePort() {
        return securePort;
    }

    public static final class PortDraft {
        private final String field;
        private final boolean isNative;
        private long number;
        private boolean enabled;
        private boolean inDocument;
        private boolean hasNumber;

        PortDraft(String field, Port initial, boolean isNative) {
            this.field = field;
            this.isNative = isNative;
            this.number = initial.number();
            this.enabled = initial.enabled();
        }

        boolean isNative() {
            return isNative;
        }

        /** Notes that the document has this port. */
        void begin() {
            inDocument = true;
        }

        public void number(String value) {
            number = InstanceDraft.number(field, value, RoundingMode.UNNECESSARY);
            hasNumber = true;
        }

        /** Some clients send null if they have no such port; Eureka reads it as 0. */
        void noNumber() {
            number = 0;
            hasNumber = false;
        }

        /** Accepts 1 for true, as some clients write it. */
        public void enabled(String value) {
            enabled = Boolean.parseBoolean(value) || value.equals("1");
        }

        /** Accepts any number for a disabled port and stores 0 for one out of range: Eureka servers write -1 there. */
        Port build() {
            if (isNative && enabled && !hasNumber) {
                if (inDocument) {
                    throw new InvalidInstanceException(
                            field + " is enabled and has no number; write it as \"" + field + "\": 5432");
                }
                return new Port((int) number, false);
            }
            boolean inRange = number >= 0 && number <= Port.GREATEST;
            if (!inRange && enabled) {
                throw new InvalidInstanceException(field + " " + number + " is out of range 0 to " + Port.GREATEST);
            }
            return new Port(inRange ? (int) number : 0, enabled);
        }
    }

    public void metadata(String name, String value) {
        metadata.put(name, value);
    }

    /** Sets a field of the lease. Seconds are rounded up, so that no lease ends before the requested time. */
    public void lease(String field, String value) {
        RoundingMode rounding = field.endsWith("InSecs") ? RoundingMode.CEILING : RoundingMode.FLOOR;
        leaseTimes.put(field, number("leaseInfo." + field, value, rounding));
    }

    /** Sets the data centre. The name Amazon overrides the class, because some clients send the wrong one. */
    public void dataCenter(@Nullable String className, @Nullable String name, Map<String, String> dataCenterMetadata) {
        if (className == null) {
            throw new InvalidInstanceException("dataCenterInfo has no class");
        }
        DataCenter.Kind kind = EurekaNames.dataCenterKind(className);
        String known = kind == DataCenter.Kind.AMAZON ? "Amazon" : name;
        if (known == null) {
            throw new InvalidInstanceException("Missing dataCenterInfo Name");
        }
        dataCenter = new DataCenter(kind, known, dataCenterMetadata);
    }

    /** Fills in the names from the request path if the document omits them, and a default data centre. */
    InstanceDraft named(InstanceKey key) {
        text.putIfAbsent("app", key.app());
        text.putIfAbsent("instanceId", key.id());
        if (dataCenter == null) {
            dataCenter = DataCenter.MY_OWN;
        }
        return this;
    }

    /** Validates a registration by Eureka's checks, in their order. {@code nowMillis} is the default timestamp. */
    public RegisteredInstance registration(long nowMillis) {
        String id = id();
        if (id.isBlank()) {
            throw new InvalidInstanceException("Missing instanceId");
        }
        require("hostName", "Missing hostname");
        require("ipAddr", "Missing ip address");
        require("app", "Missing appName");
        if (dataCenter == null) {
            throw new InvalidInstanceException("Missing dataCenterInfo");
        }
        text.forEach(WritableText::require);
        WritableText.requirePairs("metadata", metadata);
        WritableText.requirePairs("dataCenterInfo.metadata", dataCenter.metadata());
        return build(id, nowMillis);
    }

    /** Returns an instance from an answer. Requires few fields, because registries differ in what they write. */
    public RegisteredInstance shown() {
        return build(id(), 0);
    }

    UnusableInstance unusable(String reason) {
        return new UnusableInstance(Excerpt.of(text.getOrDefault("app", "")), Excerpt.of(id()), reason);
    }

    private RegisteredInstance build(String id, long dirtyIfAbsent) {
        Instance instance = new Instance(
                InstanceKey.sharing(text.getOrDefault("app", ""), id),
                text.containsKey("instanceId"),
                text.getOrDefault("hostName", ""),
                text.getOrDefault("ipAddr", ""),
                InstanceStatus.lenient(text.getOrDefault("status", "UP")),
                port.build(),
                securePort.build(),
                dataCenter == null ? DataCenter.MY_OWN : dataCenter,
                new LeaseTerms(
                        leaseSeconds("renewalIntervalInSecs", LeaseTerms.DEFAULT.renewalSeconds()),
                        leaseSeconds("durationInSecs", LeaseTerms.DEFAULT.durationSeconds())),
                metadata,
                new Links(
                        text.get("homePageUrl"),
                        text.get("statusPageUrl"),
                        text.get("healthCheckUrl"),
                        text.get("secureHealthCheckUrl")),
                new Vips(text.get("vipAddress"), text.get("secureVipAddress")),
                new Labels(text.get("sid"), countryId(), text.get("appGroupName"), text.get("asgName")),
                millis("lastDirtyTimestamp", dirtyIfAbsent));
        return new RegisteredInstance(
                instance,
                new Registration(
                        InstanceStatus.lenient(overriddenStatus),
                        leaseTimes.getOrDefault("registrationTimestamp", 0L),
                        leaseTimes.getOrDefault("lastRenewalTimestamp", 0L),
                        leaseTimes.getOrDefault("evictionTimestamp", 0L),
                        leaseTimes.getOrDefault("serviceUpTimestamp", 0L),
                        millis("lastUpdatedTimestamp", 0),
                        action(),
                        Boolean.parseBoolean(text.getOrDefault("isCoordinatingDiscoveryServer", "false"))));
    }

    /** The default is the id that the cloud gave the machine, then the host name. */
    private String id() {
        String given = text.get("instanceId");
        if (given != null && !given.isEmpty()) {
            return given;
        }
        text.remove("instanceId");
        String cloudId = dataCenter == null ? null : dataCenter.metadata().get("instance-id");
        return cloudId != null ? cloudId : text.getOrDefault("hostName", "");
    }

    private void require(String field, String message) {
        if (text.getOrDefault(field, "").isBlank()) {
            throw new InvalidInstanceException(message);
        }
    }

    /** Whether the document has an {@code actionType} and it equals {@code kind}. */
    public boolean isMarked(ActionType kind) {
        return text.containsKey("actionType") && action() == kind;
    }

    private ActionType action() {
        return switch (text.getOrDefault("actionType", "ADDED")) {
            case "DELETED" -> ActionType.DELETED;
            case "MODIFIED" -> ActionType.MODIFIED;
            default -> ActionType.ADDED;
        };
    }

    /** Replaces a value of zero or less by the default, as Eureka does. */
    private int leaseSeconds(String field, int fallback) {
        long seconds = leaseTimes.getOrDefault(field, 0L);
        return seconds > 0 ? (int) Math.min(seconds, Integer.MAX_VALUE) : fallback;
    }

    private long millis(String field, long fallback) {
        String value = text.get(field);
        // XML writers leave the element empty if they have no time.
        return value == null || value.isBlank() ? fallback : number(field, value, RoundingMode.FLOOR);
    }

    /** Some clients send a country's letters, which no Eureka server can store. They become 1. */
    private int countryId() {
        String value = text.get("countryId");
        long number =
                value == null ? 1 : WholeNumber.read(value, RoundingMode.FLOOR).orElse(1);
        return number == (int) number ? (int) number : 1;
    }

    private static long number(String field, String value, RoundingMode rounding) {
        return WholeNumber.read(value, rounding)
                .orElseThrow(() ->
                        new InvalidInstanceException(field + " '" + Excerpt.of(value) + "' is not a whole number"));
    }
}
