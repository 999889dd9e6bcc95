package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.crashes.OperatorView.State;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which held instances get no calls, by docs/internals/crashes.md. The docs give times only roughly, so the model
 * tracks both when a node may skip an instance, and when it must. All times are seconds.
 */
final class SkipModel {
    /** The time in which all nodes learn of a hold or of its end. A node may miss a shorter break of the wait. */
    private static final int REPORT = 3;

    /** A skipped instance counts in its group for this long. */
    private static final int COUNTED = 600;

    private final Collection<Address> addresses;

    /** When each instance may have been held while half of its group renewed. */
    private final Map<Address, Moment> possible = new HashMap<>();

    /** Since when that is certain. */
    private final Map<Address, Long> certain = new HashMap<>();

    /** When the wait of each held instance has ended. The last second is open until that end is certain. */
    private final Map<Address, Moment> waited = new HashMap<>();

    /** The instances that may be skipped without a wait. */
    private final Set<Address> notReturned = new HashSet<>();

    private @Nullable Split split;
    private long now;

    /** @param addresses a live view */
    SkipModel(Collection<Address> addresses) {
        this.addresses = addresses;
    }

    /** Must follow each change of an instance's model. In a split, the sides may have different groups. */
    void update(long second, @Nullable Split present) {
        now = second;
        split = present;
        possible.values().removeIf(period -> now - period.last() > REPORT);
        for (Address address : addresses) {
            updatePossible(address);
            updateCertain(address);
        }
    }

    private void updatePossible(Address address) {
        InstanceModel model = address.model;
        // In a split, one side may miss the end of a hold.
        if (split == null && !model.mayBeHeld()) {
            waited.remove(address);
            notReturned.remove(address);
        }
        if (!model.notReturned().isAhead(now)) {
            notReturned.add(address);
        }
        if (split == null ? model.mayBeHeld() && mayHalfRenew(address) : split.mayHold(address, now)) {
            Moment period = possible.merge(address, Moment.at(now), (before, same) -> before.or(now));
            if (now - period.first() >= model.shortestLease() / 2 - 1) {
                waited.putIfAbsent(address, Moment.NEVER.or(now));
            }
        }
    }

    private void updateCertain(Address address) {
        InstanceModel model = address.model;
        if (!model.mustBeHeld()) {
            waited.computeIfPresent(address, (same, end) -> Moment.NEVER.or(end.first()));
        }
        if (split != null || !model.mustBeHeld() || !mustHalfRenew(address)) {
            certain.remove(address);
        } else if (now - certain.computeIfAbsent(address, first -> now) > model.lease() / 2) {
            waited.merge(address, Moment.at(now), Moment::earlier);
        }
    }

    private Moment waitEnd(Address address) {
        return waited.getOrDefault(address, Moment.NEVER);
    }

    private Moment leavesGroup(Address address) {
        return address.model.notReturned().earlier(waitEnd(address).plus(COUNTED));
    }

    /** A held instance that is not UP waits too, but does not count. */
    private boolean mayHalfRenew(Address held) {
        long renewing = others(held, other -> mayLive(other.model));
        long silent = others(
                held,
                other -> mustBeUp(other.model)
                        && other.model.mustBeHeld()
                        && leavesGroup(other).isAhead(now));
        return renewing > 0 && renewing >= silent + (mustBeUp(held.model) ? 1 : 0);
    }

    private boolean mustHalfRenew(Address held) {
        long renewing = others(held, other -> mustBeUp(other.model) && other.model.isConfirmed());
        long silent = others(
                held,
                other -> mayBeUp(other.model)
                        && !other.model.isConfirmed()
                        && !leavesGroup(other).hasPassed(now));
        return renewing > 0 && renewing >= silent + (mayBeUp(held.model) ? 1 : 0);
    }

    /** Counts other instances of the same version. All instances have the same virtual addresses. */
    private long others(Address held, Predicate<Address> counts) {
        return addresses.stream()
                .filter(other -> !other.equals(held) && version(other.model).equals(version(held.model)))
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

    private static boolean mayLive(InstanceModel model) {
        return mayBeUp(model) && !model.mustBeHeld();
    }

    /** In a split, each side may hold the ephemeral instances of the other one. */
    private boolean mustLive(Address address) {
        InstanceModel model = address.model;
        return mustBeUp(model)
                && !model.mayBeHeld()
                && (split == null || (model.status.isPersistent && !split.hasChanged(address)));
    }

    /** A skip that needed a wait is suspended while its group has no living instance. */
    private boolean maySkip(Address address) {
        return notReturned.contains(address)
                || (waited.containsKey(address)
                        && (split != null || others(address, other -> mayLive(other.model)) > 0));
    }

    private boolean mustSkip(Address address) {
        return address.model.notReturned().hasPassed(now)
                || (waitEnd(address).last() <= now
                        && (split == null || !split.hasChanged(address))
                        && others(address, this::mustLive) > 0);
    }

    /** A cut-off node keeps its skips, but ends no wait. */
    boolean maySkipWhileCutOff(Address address, Split present) {
        return notReturned.contains(address) || waitEnd(address).first() <= present.noticedAt();
    }

    /** Returns what callers may get in place of the answers of the instance's own model. */
    Set<Answer> apply(Address address, Set<Answer> answers) {
        Set<Answer> shown = new LinkedHashSet<>();
        for (Answer answer : answers) {
            if (!answer.isUp() || !mustSkip(address)) {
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
