package io.rollcall.client.following;

import io.rollcall.client.ClientFixtures;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Nodes with one registry, in virtual time. Each node has its own condition, and its own delay for a new connection.
 */
final class SimulatedNodes {

    static final List<String> HOSTS = List.of("a", "b", "c");
    static final Duration LATENCY = Duration.ofMillis(5);

    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(30);

    enum Condition {
        HEALTHY,
        SILENT,
        DEAD,
        /** Keeps its streams and answers polls, but refuses new streams. */
        FULL,
        /** The node acts as a Eureka server: it answers polls, but refuses each watch with 404. */
        EUREKA
    }

    final ManualLoop loop = new ManualLoop();
    final Map<String, Duration> delays = new HashMap<>();

    private final Map<String, Condition> conditions = new HashMap<>();
    private final Map<InstanceKey, RegisteredInstance> registry = new LinkedHashMap<>();
    private final List<Watch> watches = new ArrayList<>();

    SimulatedNodes() {
        loop.every(Duration.ofSeconds(5), () -> watches.forEach(watch -> watch.send(new WatchSignal.Beat())));
    }

    Condition condition(String host) {
        return conditions.getOrDefault(host, Condition.HEALTHY);
    }

    /** Changes a node's condition. A silent node recovers by restarting, which breaks its streams. */
    void set(String host, Condition next) {
        boolean breaks = next == Condition.DEAD
                || next == Condition.EUREKA
                || (condition(host) == Condition.SILENT && next != Condition.SILENT);
        conditions.put(host, next);
        if (breaks) {
            watches.stream()
                    .filter(watch -> watch.host.equals(host))
                    .forEach(watch -> watch.send(new WatchSignal.Broken("reset")));
            watches.removeIf(watch -> watch.host.equals(host));
        }
    }

    void register(Instance instance) {
        registry.put(instance.key(), Instances.registered(instance));
        push(instance, new InstanceUpdate.Shown(Instances.registered(instance)));
    }

    void cancel(Instance instance) {
        registry.remove(instance.key());
        push(instance, new InstanceUpdate.Gone(instance.key()));
    }

    private void push(Instance instance, InstanceUpdate update) {
        watches.stream()
                .filter(watch -> watch.extent.includes(instance))
                .forEach(watch -> watch.sendWithOverview(new WatchSignal.Changes(List.of(update), true, null)));
    }

    private List<RegisteredInstance> select(Extent extent) {
        return registry.values().stream()
                .filter(each -> extent.includes(each.instance()))
                .toList();
    }

    private WatchSignal.Overview overview(Extent extent) {
        List<String> names = registry.keySet().stream()
                .filter(key -> extent.covers(Extent.ALL_NAMES))
                .map(InstanceKey::app)
                .toList();
        return new WatchSignal.Overview(registry.size(), true, names, List.of());
    }

    private final class Watch {
        final Link link;
        final String host;
        final Extent extent;
        final Consumer<WatchSignal> signals;

        Watch(Link link, String host, Extent extent, Consumer<WatchSignal> signals) {
            this.link = link;
            this.host = host;
            this.extent = extent;
            this.signals = signals;
        }

        void arrive() {
            switch (condition(host)) {
                case SILENT -> loop.after(WATCH_TIMEOUT, () -> signals.accept(new WatchSignal.Broken("no answer")));
                case DEAD -> send(new WatchSignal.Broken("connection refused"));
                case FULL -> send(new WatchSignal.Refused(503, Duration.ofSeconds(5)));
                case EUREKA -> send(new WatchSignal.Refused(404, null));
                case HEALTHY -> {
                    watches.add(this);
                    send(new WatchSignal.Opened());
                    sendWithOverview(new WatchSignal.Snapshot(select(extent), true, null));
                }
            }
        }

        void sendWithOverview(WatchSignal signal) {
            if (extent.interest() != null) {
                send(overview(extent));
            }
            send(signal);
        }

        void send(WatchSignal signal) {
            if (condition(host) != Condition.SILENT) {
                loop.after(LATENCY, () -> signals.accept(signal));
            }
        }
    }

    /** The network of one client. */
    final class Link implements RegistryTransport {
        int polls;
        int streams;

        /**
         * Starts a client that prefers node a to b, and b to c. Its callbacks never run, as if a listener were blocking
         * their thread.
         */
        RegistryClient start(ClientSettings.Builder settings, long seed) {
            HOSTS.forEach(host -> settings.serverOfZone(host, "http://" + host + "/"));
            Random random = new Random(seed);
            return RegistryClient.start(
                    settings.build(),
                    new ClientEnvironment(
                            loop, loop, random, () -> random, this, loop::execute, blocked -> {}, () -> {}));
        }

        /** The nodes at which a drain of the application would count this client. */
        List<String> watchersOf(String application) {
            return watches.stream()
                    .filter(watch -> watch.link == this && watch.extent.covers(Extent.of(List.of(application))))
                    .map(watch -> watch.host)
                    .toList();
        }

        @Override
        public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
            polls++;
            String host = server.base().getHost();
            loop.after(delays.getOrDefault(host, LATENCY), () -> {
                Condition now = condition(host);
                RegistryReply reply = now == Condition.DEAD || now == Condition.SILENT
                        ? new RegistryReply.Unreachable("no answer")
                        : reply(request);
                loop.after(now == Condition.SILENT ? FETCH_TIMEOUT : LATENCY, () -> whenAnswered.accept(reply));
            });
        }

        private RegistryReply reply(RegistryRequest request) {
            if (request instanceof RegistryRequest.FetchSome some) {
                Extent extent = new Extent(some.interest());
                return new RegistryReply.Selected(select(extent), overview(extent));
            }
            return new RegistryReply.Listed(ClientFixtures.full(
                    registry.values().stream().map(RegisteredInstance::instance).toArray(Instance[]::new)));
        }

        @Override
        public boolean needsFullList() {
            return true;
        }

        @Override
        public RegistryTransport.Stream watch(
                ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
            return open(new Watch(this, server.base().getHost(), Extent.EVERYTHING, signals));
        }

        @Override
        public RegistryTransport.Stream follow(
                ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> signals) {
            return open(new Watch(this, server.base().getHost(), new Extent(interest), signals));
        }

        private RegistryTransport.Stream open(Watch watch) {
            streams++;
            Loop.Timer arrival = loop.after(delays.getOrDefault(watch.host, LATENCY), watch::arrive);
            return () -> {
                arrival.cancel();
                watches.remove(watch);
            };
        }
    }
}
