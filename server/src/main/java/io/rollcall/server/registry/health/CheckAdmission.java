package io.rollcall.server.registry.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a write that asks for a health check which cannot run, because its entry would stay UP for ever. A stored entry
 * may keep such a check, so that an upgrade or a narrower setting takes no running system out. This class does not
 * protect the targets: {@link EntryCheck} judges each address before it is dialled. Thread-safe.
 */
public final class CheckAdmission {
    /** After this time, a write passes like that of a host without an address. */
    private static final Duration LOOK_UP_TIME = Duration.ofSeconds(1);

    private final CheckSettings settings;
    private final HostLookup lookup;
    private final Loop loop;

    /** Limits the look-ups that wait for a hanging resolver. */
    private final Semaphore lookUps;

    CheckAdmission(CheckSettings settings, HostLookup lookup, Loop loop) {
        this.settings = settings;
        this.lookup = lookup;
        this.loop = loop;
        this.lookUps = new Semaphore(settings.parallel());
    }

    /**
     * Completes with the reason and the remedy if {@code health.allow} refuses the check. Does not block.
     *
     * @param before null for a new entry
     * @throws InvalidInstanceException if the check has no target
     */
    public CompletableFuture<Optional<String>> refusal(@Nullable Instance before, Instance after) {
        CheckPlan plan = settings.enabled() ? CheckPlan.of(after, settings.rules()) : CheckPlan.OFF;
        if (plan instanceof CheckPlan.Checked checked) {
            return addresses(checked)
                    .thenApply(found ->
                            refusal(checked, found).filter(why -> !wasRefused(planOf(before), checked, found)));
        }
        CheckPlan.Unchecked unchecked = (CheckPlan.Unchecked) plan;
        // Settings alone ask for no check. They may wait for a rule.
        if (unchecked.broken() && !plan.equals(CheckPlan.ONLY_SETTINGS) && !plan.equals(planOf(before))) {
            throw new InvalidInstanceException("the health check of this entry could not run: " + unchecked.why());
        }
        return completedFuture(Optional.empty());
    }

    private CheckPlan planOf(@Nullable Instance stored) {
        return stored == null ? CheckPlan.NOT_ASKED : CheckPlan.of(stored, settings.rules());
    }

    private boolean wasRefused(CheckPlan before, CheckPlan.Checked after, List<InetAddress> found) {
        return before instanceof CheckPlan.Checked checked
                && checked.where().equals(after.where())
                && refusal(checked, found).isPresent();
    }

    private Optional<String> refusal(CheckPlan.Checked checked, List<InetAddress> found) {
        List<CheckProblem> problems = found.stream()
                .map(address -> checked.refusal(address, settings.allowed()))
                .filter(Objects::nonNull)
                .toList();
        if (problems.isEmpty() || problems.size() < found.size()) {
            return Optional.empty();
        }
        String permit = problems.get(0).permit();
        return Optional.of("the health check of this entry could not run: "
                + problems.get(0).why() + ". "
                + (permit == null
                        ? "Register another address, or see docs/persistent-entries.md#permitted-targets"
                        : (permit.equals("loopback")
                                        ? "On one machine without a proxy, set "
                                        : "To permit it, give every node this setting: ")
                                + settings.allowed().lineWith(List.of(permit))));
    }

    private CompletableFuture<List<InetAddress>> addresses(CheckPlan.Checked checked) {
        InetAddress literal = checked.address();
        if (literal != null) {
            return completedFuture(List.of(literal));
        }
        if (!lookUps.tryAcquire()) {
            return completedFuture(List.of());
        }
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        loop.execute(() -> loop.after(LOOK_UP_TIME, () -> found.complete(List.of())));
        lookup.resolve(checked.host(), addresses -> {
            lookUps.release();
            found.complete(addresses);
        });
        return found;
    }
}
