package io.rollcall.spring;

import io.rollcall.client.model.InstanceStatus;

/**
 * The status that this application reports, and all that decides it. An override at the registry is apart from it.
 *
 * @param initial the configured status of the start
 * @param released whether {@code setStatus} has received UP since, which ends an initial OUT_OF_SERVICE or DOWN
 */
record OwnStatus(InstanceStatus initial, boolean released, Readiness readiness, Health health) {
    static final OwnStatus AT_START = new OwnStatus(InstanceStatus.STARTING, false, Readiness.NOT_YET, Health.GOOD);

    enum Readiness {
        NOT_YET,
        ACCEPTING,
        REFUSING
    }

    /** GOOD also if nothing checks it. */
    enum Health {
        UNCHECKED,
        GOOD,
        BAD
    }

    InstanceStatus reported() {
        InstanceStatus first = released && initial != InstanceStatus.UP ? InstanceStatus.STARTING : initial;
        if (first != InstanceStatus.STARTING && first != InstanceStatus.UP) {
            return first;
        }
        return switch (readiness) {
            case NOT_YET -> first;
            case REFUSING -> InstanceStatus.OUT_OF_SERVICE;
            case ACCEPTING ->
                switch (health) {
                    case UNCHECKED -> first;
                    case GOOD -> InstanceStatus.UP;
                    case BAD -> InstanceStatus.DOWN;
                };
        };
    }

    /** A refresh that keeps the initial status also keeps its release. */
    OwnStatus withInitial(InstanceStatus configured) {
        return configured == initial ? this : new OwnStatus(configured, false, readiness, health);
    }

    OwnStatus release() {
        return new OwnStatus(initial, true, readiness, health);
    }

    OwnStatus with(Readiness now) {
        return new OwnStatus(initial, released, now, health);
    }

    OwnStatus with(Health now) {
        return new OwnStatus(initial, released, readiness, now);
    }
}
