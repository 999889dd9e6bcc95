package io.rollcall.server.registry.read;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Json;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The list of one namespace at one moment, for watchers that follow some names. It computes each part once. Not thread-safe. */
public final class FollowedList {
    private final CallerList list;
    private final Predicate<String> isFollowed;

    /** For each followed name, the other applications that have it as a virtual address. */
    private @Nullable Map<String, Set<String>> aliases;

    private byte @Nullable [] allNames;

    FollowedList(CallerList list, Predicate<String> isFollowed) {
        this.list = list;
        this.isFollowed = isFollowed;
    }

    /**
     * Returns the {@code FollowedList} of a later list. The cached aliases move to the new object, so it need not visit
     * all applications to find them.
     */
    FollowedList next(CallerList later, List<ApplicationChange> changes, Predicate<String> isFollowedLater) {
        FollowedList next = new FollowedList(later, isFollowedLater);
        Map<String, Set<String>> known = aliases;
        aliases = null;
        if (known != null) {
            for (ApplicationChange change : changes) {
                next.followedNames(change.name(), otherVips(change.before()))
                        .forEach(name -> applicationsOf(known, name).remove(change.name()));
                next.addAliases(known, change.name(), otherVips(change.now()));
            }
        }
        next.aliases = known;
        return next;
    }

    /** Drops the cached aliases. Call this when a watcher follows a new name, which the cache does not cover. */
    public void forgetAliases() {
        aliases = null;
    }

    /** A hash of at least the wanted instances. Nodes that show the same have the same hash. */
    public long digest(Interest interest) {
        return list.digestOf(applications(interest));
    }

    public List<Block> blocks(Interest interest) {
        return list.blocksOf(applications(interest));
    }

    private Set<String> applications(Interest interest) {
        Set<String> applications = new TreeSet<>(interest.names());
        interest.names().forEach(name -> applications.addAll(aliases().getOrDefault(name, Set.of())));
        return applications;
    }

    private Map<String, Set<String>> aliases() {
        if (aliases == null) {
            Map<String, Set<String>> found = new HashMap<>();
            list.forEachOtherVips((application, vips) -> addAliases(found, application, List.of(vips)));
            aliases = found;
        }
        return aliases;
    }

    private void addAliases(Map<String, Set<String>> to, String application, List<String> vips) {
        followedNames(application, vips)
                .forEach(name -> applicationsOf(to, name).add(application));
    }

    private Stream<String> followedNames(String application, List<String> vips) {
        return vips.stream()
                .flatMap(each -> Interest.namesOf(application, new Vips(each, null)))
                .filter(isFollowed);
    }

    private static Set<String> applicationsOf(Map<String, Set<String>> aliases, String name) {
        return aliases.computeIfAbsent(name, first -> new HashSet<>());
    }

    private static List<String> otherVips(@Nullable ApplicationView application) {
        return application == null ? List.of() : application.otherVips();
    }

    /** The JSON of the event {@code registry}. */
    public byte[] overview(boolean hasAllNames) {
        if (!hasAllNames) {
            return EurekaJson.utf8("{\"size\":" + list.size() + "}");
        }
        if (allNames == null) {
            allNames = overview(json -> names(json, "applications", list.applications(), true));
        }
        return allNames;
    }

    /** The same after some applications have got their first instance that is UP, or have lost their last one. */
    public byte[] overviewAfter(Collection<String> switched) {
        return overview(json -> {
            names(json, "appeared", switched, true);
            names(json, "vanished", switched, false);
        });
    }

    private byte[] overview(Json.Writing names) {
        return Json.write(json -> {
            json.writeStartObject();
            json.writeNumberField("size", list.size());
            names.write(json);
            json.writeEndObject();
        });
    }

    private void names(JsonGenerator json, String field, Collection<String> names, boolean isUp) throws IOException {
        json.writeArrayFieldStart(field);
        for (String name : names) {
            if (list.hasUp(name) == isUp) {
                json.writeString(name);
            }
        }
        json.writeEndArray();
    }
}
