package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.OperatorView.State;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which held instances get no calls, by docs/dead-hosts.md. The docs give times only roughly, so the model tracks both when
 * a node may skip an instance, and when it must. All times are seconds.
 */
final class SkipModel {
    /** The time in which all nodes learn of a hold or of its end. A node may miss a shorter break of the wait. */
    private static final int REPORT = 3;

    private final Collection<Address> addresses;

    /** When each instance may have been held while half of its group renewed. */
    private final Map<Address, Moment> possible = new HashMap<>();

    /** Since when that is certain. */
    private final Map<Address, Long> certain = new HashMap<>();

    private long now;

    /** @param addresses a live view */
    SkipModel(Collection<Address> addresses) {
        this.addresses = addresses;
    }

    /** Must follow each change of an instance's model. In a split, the sides may have different groups. */
    void update(long second, @Nullable Split split) {
        now = second;
        possible.values().removeIf(period -> now - period.last() > REPORT);
        for (Address address : addresses) {
            InstanceModel model = address.model;
            if (split == null
                    ? model.mayBeHeld() && mayBeUp(model) && mayHalfRenew(model)
                    : split.mayHold(address, now)) {
                possible.merge(address, Moment.at(now), (period, same) -> period.or(now));
            }
            if (model.mustBeHeld() && mustBeUp(model) && mustHalfRenew(model)) {
                certain.putIfAbsent(address, now);
            } else {
                certain.remove(address);
            }
        }
    }

    private boolean mayHalfRenew(InstanceModel held) {
        return others(held, other -> mayBeUp(other) && !other.mustBeHeld())
                > others(held, other -> mustBeUp(other) && other.mustBeHeld());
    }

    private boolean mustHalfRenew(InstanceModel held) {
        return others(held, other -> mustBeUp(other) && other.isConfirmed())
                > others(held, other -> mayBeUp(other) && !other.isConfirmed());
    }

    /** Counts other instances of the same version. All instances have the same virtual addresses. */
    private long others(InstanceModel held, Predicate<InstanceModel> counts) {
        return addresses.stream()
                .map(address -> address.model)
                .filter(other -> !other.equals(held) && version(other).equals(version(held)))
                .filter(counts)
                .count();
    }

    private static String version(InstanceModel model) {
        return model.status.shown().metadata().getOrDefault("version", "");
    }

    private static boolean mayBeUp(InstanceModel model) {
        return model.answers().isEmpty() || model.answers().stream().anyMatch(Answer::isUp);
    }

    private static boolean mustBeUp(InstanceModel model) {
        return !model.answers().isEmpty() && model.answers().stream().allMatch(Answer::isUp);
    }

    private boolean maySkip(Address address) {
        Moment period = possible.getOrDefault(address, Moment.NEVER);
        return period.last() == now && now - period.first() >= address.model.shortestLease() / 2 - 1;
    }

    private boolean mustSkip(Address address) {
        return now - certain.getOrDefault(address, now) > address.model.lease() / 2;
    }

    /** Returns what callers may get in place of the answers of the instance's own model. */
    Set<Answer> apply(Address address, Set<Answer> answers) {
        Set<Answer> shown = new LinkedHashSet<>();
        for (Answer answer : answers) {
            if (!mustSkip(address)) {
                shown.add(answer);
            }
            if (answer.isUp() && maySkip(address)) {
                shown.add(answer.skipped());
            }
        }
        return shown;
    }

    /** Whether a node of a connected cluster may tell an operator this state. */
    boolean allows(Address address, @Nullable State state) {
        InstanceModel model = address.model;
        if (state == null) {
            return model.answers().isEmpty() || model.answers().contains(Answer.ABSENT);
        }
        return (state.isHeld() ? model.mayBeHeld() : !model.mustBeHeld())
                && switch (state) {
                    case LIVING, HELD -> mayBeUp(model) && !mustSkip(address);
                    case SKIPPED -> maySkip(address);
                    case NOT_UP, HELD_AND_NOT_UP -> model.isListed() && !mustBeUp(model);
                };
    }
}
