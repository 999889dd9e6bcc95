package io.rollcall.server.registry.history;

/** The types of events. The native API has the names. */
public enum EventType {
    REGISTERED,
    /** It registered again, or its data changed. */
    CHANGED,
    /** Another node receives its renewals now. */
    MOVED,
    /** Its node is silent, so this node does not list it. */
    HIDDEN,
    SHOWN,
    /** Another node removed it, but it still renews here. */
    KEPT,
    /** An operator, or the instance itself, set a status that replaces the registered one. */
    STATUS_SET,
    STATUS_CLEARED,
    /** An operator set or removed a weight or metadata. */
    VALUE_SET,
    /** It registered again with another status, which Eureka's rule ignored. */
    STATUS_IGNORED,
    /** The health check of a persistent entry has another result, or crash detection has examined the instance. */
    CHECKED,
    /** It is suspected dead, and is not skipped. */
    HELD,
    /** It is held, and receives no traffic. */
    SKIPPED,
    /** It is held, because its connection has closed and its port refuses connections. */
    CRASHED,
    /** It is no longer held. */
    RELEASED,
    MAINTENANCE_STARTED,
    MAINTENANCE_ENDED,
    /** A request did not have the effect that its sender expects, or a peer's newer copy has won. */
    CONFLICT,
    /** A persistent entry replaced it, or it became ephemeral again. */
    MODE_CHANGED,
    /** A limit of the registry refused its registration. */
    REFUSED,
    /** The setting {@code addresses.allow} does not permit its address, so it could not register. */
    ADDRESS_REFUSED,
    CANCELLED,
    /** It did not renew in time. */
    EXPIRED,
    /** Its node is gone, and it renewed at no other. */
    ORPHANED,
    /** Another node had removed it while this one was cut off. */
    DROPPED;

    /** Whether each node records the event with this name by itself. See {@link StateHistory}. */
    public static boolean isSeenByEachNode(String name) {
        return switch (name) {
            case "HELD", "SKIPPED", "CRASHED", "RELEASED", "MAINTENANCE_STARTED", "MAINTENANCE_ENDED" -> true;
            default -> false;
        };
    }

    public boolean isHold() {
        return this == HELD || this == SKIPPED || this == CRASHED;
    }

    /** Whether the instance is not registered after the event. */
    boolean isEnd() {
        return switch (this) {
            case REFUSED, ADDRESS_REFUSED, CANCELLED, EXPIRED, ORPHANED, DROPPED -> true;
            default -> false;
        };
    }

    /** Whether the instance entered or left the lists, or could not enter them. */
    boolean isComingOrGoing() {
        return isEnd() || this == REGISTERED || this == HIDDEN || this == SHOWN;
    }

    /** Whether an operator or a client decided this about the instance. It is remembered longer than other events. */
    boolean isDecision() {
        return switch (this) {
            case STATUS_SET, STATUS_CLEARED, VALUE_SET, CANCELLED -> true;
            default -> false;
        };
    }

    /** Whether clients repeat the request without end, so that equal events count as one. */
    boolean isRepeated() {
        return switch (this) {
            case CONFLICT, STATUS_IGNORED, REFUSED, ADDRESS_REFUSED -> true;
            default -> false;
        };
    }

    /** Whether the registry caused the event, although a request may have been the occasion. */
    boolean isAutomatic() {
        return switch (this) {
            case MOVED, HIDDEN, SHOWN, KEPT -> true;
            default -> false;
        };
    }
}
