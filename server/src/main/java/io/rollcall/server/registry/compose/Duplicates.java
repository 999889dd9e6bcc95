package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ProcessAddress;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the instances of different sources that are the same process, and decides which of them is listed. Such instances have
 * the same id, or the same {@link ProcessAddress}. One object serves one update of a {@link Union}. Not thread-safe.
 */
final class Duplicates {
    /** The position of the namespace's own instances among the sources. */
    static final int OWN = 0;

    private final List<Part> sources;
    private final boolean hidesOwn;
    private final IdentityHashMap<LiveInstance, ProcessAddress> decoded = new IdentityHashMap<>();

    /** An instance with the position of its source. */
    record Member(int source, LiveInstance instance, ProcessAddress address) {

        String id() {
            return instance.key().id();
        }
    }

    Duplicates(List<Part> sources, boolean hidesOwn) {
        this.sources = sources;
        this.hidesOwn = hidesOwn;
    }

    Member member(int source, LiveInstance instance) {
        return new Member(source, instance, decoded.computeIfAbsent(instance, ProcessAddress::of));
    }

    /** Returns the ids of those members whose address another source has, and the ids that the other sources have there. */
    Set<String> sharingAnAddress(List<Member> members) {
        Set<String> ids = new HashSet<>();
        for (int source = 0; source < sources.size(); source++) {
            Map<ProcessAddress, List<LiveInstance>> found = search(source, members);
            found.values()
                    .forEach(there -> there.forEach(each -> ids.add(each.key().id())));
            members.stream().filter(each -> found.containsKey(each.address)).forEach(each -> ids.add(each.id()));
        }
        return ids;
    }

    /** Returns the instance to list for each id. An id has no entry if it is unknown, hidden, or loses against a duplicate. */
    Map<String, LiveInstance> winners(Set<String> ids) {
        List<Member> members = new ArrayList<>();
        for (int source = hidesOwn ? OWN + 1 : OWN; source < sources.size(); source++) {
            int position = source;
            ids.stream().flatMap(id -> withId(position, id)).forEach(each -> members.add(member(position, each)));
        }
        for (int source = 0; source < sources.size(); source++) {
            int other = source;
            Map<ProcessAddress, List<LiveInstance>> found = search(
                    other, members.stream().filter(each -> mayLose(each, other)).toList());
            members.removeIf(each -> mayLose(each, other)
                    && (withId(other, each.id()).anyMatch(rival -> loses(each, other, rival))
                            || found.getOrDefault(each.address, List.of()).stream()
                                    .anyMatch(rival -> loses(each, other, rival))));
        }
        return members.stream().collect(Collectors.toMap(Member::id, Member::instance));
    }

    private boolean mayLose(Member member, int other) {
        return other < member.source || (other > member.source && givesWay(member.source, member.instance));
    }

    /** The earlier source wins, unless its instance gives way to one that is UP. */
    private boolean loses(Member member, int other, LiveInstance rival) {
        return other < member.source ? !(givesWay(other, rival) && isUp(member.instance)) : isUp(rival);
    }

    /** A remote lists its skipped instances as UNKNOWN. A hidden own instance that is UP is held, and gets no calls either. */
    private boolean givesWay(int source, LiveInstance instance) {
        return source == OWN
                ? instance.isSkipped() || (hidesOwn && isUp(instance))
                : instance.status() == InstanceStatus.UNKNOWN;
    }

    private static boolean isUp(LiveInstance instance) {
        return instance.status() == InstanceStatus.UP;
    }

    private Stream<LiveInstance> withId(int source, String id) {
        return Stream.ofNullable(Union.find(sources.get(source).listed(), id));
    }

    /** Ignores instances without a port, because one host can run many of them. */
    private Map<ProcessAddress, List<LiveInstance>> search(int source, List<Member> members) {
        return ProcessAddress.search(
                sources.get(source).listed(),
                members.stream()
                        .filter(each -> each.source != source && each.address.port() != 0)
                        .map(Member::address)
                        .collect(Collectors.toSet()));
    }
}
