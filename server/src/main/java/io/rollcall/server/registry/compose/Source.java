package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.holds.HeldIds;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The instances that one namespace or remote has of an application. Immutable. */
record Source(ApplicationView application, HeldIds held, boolean isStale) {
    /** Only this many virtual addresses of a list count, which bounds the heap of a choice. */
    private static final int MOST_VIPS = 16;

    boolean hasLiving() {
        return application.counts().of(InstanceStatus.UP) > held.all().size()
                || held.census(application, application.name()).living() > 0;
    }

    /** The rank of these instances in their own namespace. */
    Rank ownRank() {
        if (hasLiving()) {
            return Rank.OWN;
        }
        return application.hasUp() ? Rank.OWN_HELD : Rank.NONE;
    }

    private List<LiveInstance> living() {
        return application.instances().stream()
                .filter(shown -> held.liveness(shown).isLiving())
                .toList();
    }

    /** The virtual addresses of all instances, in upper case. The name of the application may be missing. */
    Stream<String> aliases() {
        return split(application.otherVips());
    }

    Stream<String> aliasesOf(LiveInstance instance) {
        return split(application.otherVips(List.of(instance)));
    }

    Stream<String> aliasesOfLiving() {
        boolean areAllLiving = held.all().isEmpty()
                && application.counts().of(InstanceStatus.UP)
                        == application.counts().total();
        return areAllLiving || application.otherVips().isEmpty() ? aliases() : split(application.otherVips(living()));
    }

    private static Stream<String> split(List<String> lists) {
        return lists.stream()
                .flatMap(vips -> Stream.of(vips.split(",", MOST_VIPS + 1)).limit(MOST_VIPS))
                .filter(vip -> !vip.isBlank())
                .map(vip -> vip.strip().toUpperCase(Locale.ROOT));
    }
}
