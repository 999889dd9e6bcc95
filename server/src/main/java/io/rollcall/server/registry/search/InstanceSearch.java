package io.rollcall.server.registry.search;

import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.RegistryReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches the registry for users of the page. Each word must occur in the application's name, the id, the host name or
 * IP address with or without a port, or the metadata. Letter case does not matter. A search reads all instances, so it is
 * too slow for requests of clients.
 *
 * @param statuses if there are none, any status matches
 */
public record InstanceSearch(List<SearchWord> words, Set<InstanceStatus> statuses) {
    public static final InstanceSearch EVERYTHING = new InstanceSearch(List.of(), Set.of());

    /** What a search found. {@code statuses} counts all instances with the words, also those of other statuses. */
    public record Found(int registered, Map<InstanceStatus, Integer> statuses, List<Match> applications) {
        public int instances() {
            return applications.stream()
                    .mapToInt(match -> match.instances().size())
                    .sum();
        }
    }

    /** An application with at least one match. {@code counts} includes its other instances. */
    public record Match(String name, StatusCounts counts, List<LiveInstance> instances) {
        /** The first matches in the natural order of their ids. */
        public Stream<LiveInstance> first(int most) {
            return instances.stream()
                    .sorted(Comparator.comparing(shown -> shown.key().id(), NaturalOrder.OF_NAMES))
                    .limit(most);
        }
    }

    public InstanceSearch {
        words = List.copyOf(words);
        statuses = Set.copyOf(statuses);
    }

    /** Reads a search as a person types it, with blanks between the words. */
    public static InstanceSearch of(String text, Set<InstanceStatus> statuses) {
        List<SearchWord> words = Stream.of(text.strip().split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .map(SearchWord::new)
                .toList();
        return new InstanceSearch(words, statuses);
    }

    public boolean isForAll() {
        return words.isEmpty() && statuses.isEmpty();
    }

    /** Searches one application, or all if {@code only} is null. */
    public Found in(RegistryReader reader, Namespace namespace, @Nullable String only) {
        List<String> names = only == null
                ? reader.applications(namespace)
                : only.isBlank() ? List.of() : List.of(InstanceKey.appName(only));
        int registered = 0;
        Map<InstanceStatus, Integer> counts = new EnumMap<>(InstanceStatus.class);
        List<Match> matches = new ArrayList<>();
        for (String name : names) {
            List<LiveInstance> all = Objects.requireNonNullElse(reader.instances(namespace.stored(name)), List.of());
            registered += all.size();
            List<LiveInstance> found = new ArrayList<>();
            for (LiveInstance shown : withWords(name, all)) {
                counts.merge(shown.status(), 1, Integer::sum);
                if (statuses.isEmpty() || statuses.contains(shown.status())) {
                    found.add(shown);
                }
            }
            if (!found.isEmpty()) {
                matches.add(new Match(name, StatusCounts.of(all.stream().map(LiveInstance::status)), found));
            }
        }
        matches.sort(Comparator.comparing(Match::name, NaturalOrder.OF_NAMES));
        return new Found(registered, counts, matches);
    }

    private List<LiveInstance> withWords(String application, List<LiveInstance> all) {
        List<SearchWord> others =
                words.stream().filter(word -> !word.isIn(application)).toList();
        return all.stream()
                .filter(shown -> others.isEmpty() || hasAll(shown, others))
                .toList();
    }

    /** Decodes as few instances as possible: that takes nearly all the time of a search. */
    private static boolean hasAll(LiveInstance shown, List<SearchWord> words) {
        byte[] encoded = shown.encoded().members();
        for (SearchWord word : words) {
            if (!word.mayBeIn(encoded) && !word.isIn(shown.key().id())) {
                return false;
            }
        }
        String text = text(shown);
        return words.stream().allMatch(word -> word.isIn(text));
    }

    /** All that a word may be in, each thing on a line of its own. */
    private static String text(LiveInstance shown) {
        Instance instance = shown.encoded().instance();
        StringBuilder text = new StringBuilder(256).append(shown.key().id());
        for (String host : List.of(instance.hostName(), instance.ipAddr())) {
            text.append('\n').append(host);
            for (Port port : List.of(instance.port(), instance.securePort())) {
                if (port.enabled()) {
                    text.append('\n').append(HostAndPort.join(host, port.number()));
                }
            }
        }
        instance.metadata()
                .forEach((name, value) ->
                        text.append('\n').append(name).append('=').append(value));
        return text.toString();
    }
}
