package io.rollcall.server.feature;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A protocol that a node speaks, or the reader of its remotes. Each feature is a package with one implementation of
 * this interface, and has one line in the node's list of features.
 *
 * <p>An implementation has no state, and every command loads it. To keep other commands from loading the protocol's
 * libraries, only {@link #open} may use them, and only through a separate class. While {@link #isOn} is false, the node
 * calls no other method except {@link #keys}.
 */
public interface Feature {
    /** The configuration keys, first the one that turns the feature on. Files, variables, flags and help follow from them. */
    default List<Key<?>> keys() {
        return List.of();
    }

    default boolean isOn(Config config) {
        return true;
    }

    /** Throws {@link InvalidConfigException} if keys contradict each other. */
    default void validate(Config config) {}

    /** The ports that the feature opens. {@code doctor} checks that they are free. */
    default List<OwnPort> ports(Config config) {
        return List.of();
    }

    /**
     * What other machines can do through this feature without credentials or encryption: one clause for each gap, with
     * the key that closes it. A node with a gap starts only with {@code insecure}, and then prints a warning.
     */
    default List<String> gaps(Config config) {
        return List.of();
    }

    /** Further checks for {@code doctor}, which runs without a node. May block for seconds. */
    default List<Finding> examine(Config config) {
        return List.of();
    }

    /** Creates the feature's part of a node. It must not listen or start a thread before {@link Part#start}. */
    Part open(NodeContext node);

    /**
     * A port of a feature.
     *
     * @param key the key that sets its number; 0 picks a free port
     */
    record OwnPort(String host, Key<?> key, int number, Transport transport) {
        /** The protocols in which the port listens. */
        public enum Transport {
            TCP,
            TCP_AND_UDP
        }
    }

    /** What a feature adds to one node. Parts start in the order of the list, and close in the reverse order. */
    interface Part extends AutoCloseable {
        /** Returns a part that has only routes. */
        static Part of(List<?> routes) {
            return new Part() {
                @Override
                public List<?> routes() {
                    return routes;
                }
            };
        }

        /** Resources, their fast paths and Jersey providers for the main port. They can get requests before {@link #start}. */
        default List<?> routes() {
            return List.of();
        }

        /** Runs when the main port listens. */
        default void start() throws IOException {}

        /** Adds the current values; see {@link MetricGroup#read}. */
        default void metrics(MetricPage page) {}

        /** Why clients should use another node. Any thread may call, and the method must not wait. */
        default List<NotReadyReason> notReadyBecause() {
            return List.of();
        }

        /** False while the feature has yet to copy instances that readers must see. Each read calls this method. */
        default boolean mayBeRead() {
            return true;
        }

        /** Whether the feature has copied the instances of a namespace from a server of its protocol at this start. */
        default boolean hasCopied(Namespace namespace) {
            return false;
        }

        /** Returns the report with this feature's part. May wait for a second. */
        default ClusterReport addTo(ClusterReport report) {
            return report;
        }

        /** Returns the settings of the feature that have no effect. Any thread may call. */
        default List<IneffectiveSetting> notInEffect() {
            return List.of();
        }

        /** The other nodes, if this feature replicates with them. */
        default Optional<Peers> peers() {
            return Optional.empty();
        }

        /** Whether the caller is a Eureka server that may replicate to this node. */
        default boolean trusts(Sender sender) {
            return false;
        }

        /** Runs first when the node stops, while all else still works. Answers the requests that would wait for long. */
        default void stopping() {}

        /** Runs after the main port has closed, and before the registry stops. Also runs if the node never started. */
        @Override
        default void close() {}
    }
}
