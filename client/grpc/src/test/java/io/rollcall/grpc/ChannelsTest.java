package io.rollcall.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real channels and servers of grpc-java, with a client in the zone {@code east} whose list the test sets. */
class ChannelsTest {
    private static final MethodDescriptor<String, String> NAME = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("Orders/Name")
            .build();

    private final ManualLoop loop = new ManualLoop();
    private final Map<String, Server> servers = new HashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final RegistryClient client;
    private final RollcallNameResolverProvider provider;
    private List<Instance> listed = List.of();

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), UTF_8);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    ChannelsTest() {
        SplittableRandom random = new SplittableRandom(1);
        RegistryTransport registry = (server, request, reply) -> reply.accept(new RegistryReply.Listed(new Applications(
                "1",
                StatusCounts.of(listed.stream().map(Instance::status)).appsHashCode(),
                List.of(new Application(
                        "ORDERS", listed.stream().map(Instances::registered).toList())))));
        client = RegistryClient.start(
                ClientSettings.builder()
                        .server("http://a/eureka/")
                        .zone("east")
                        .everyStatus()
                        .distrust(Duration.ZERO)
                        .build(),
                new ClientEnvironment(
                        loop, loop, random, () -> random, registry, Runnable::run, Runnable::run, () -> {}));
        provider = new RollcallNameResolverProvider(client);
        NameResolverRegistry.getDefaultRegistry().register(provider);
    }

    @AfterEach
    void stop() {
        NameResolverRegistry.getDefaultRegistry().deregister(provider);
        channels.forEach(ManagedChannel::shutdownNow);
        servers.values().forEach(Server::shutdownNow);
    }

    private Instance serve(String name, String zone, int weight) throws IOException {
        Server server = NettyServerBuilder.forAddress(Ports.loopback(0), InsecureServerCredentials.create())
                .addService(ServerServiceDefinition.builder("Orders")
                        .addMethod(NAME, ServerCalls.asyncUnaryCall((request, answer) -> {
                            answer.onNext(name);
                            answer.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        servers.put(name, server);
        return Instance.of("orders", "127.0.0.1", server.getPort())
                .withMetadata(Map.of("zone", zone, "weight", "" + weight));
    }

    private void list(Instance... instances) {
        listed = List.of(instances);
        var unused = client.refreshAsync();
        loop.settle();
    }

    private ManagedChannel channel(String target, String policy) {
        ManagedChannel channel = Grpc.newChannelBuilder(target, InsecureChannelCredentials.create())
                .defaultLoadBalancingPolicy(policy)
                .build();
        channels.add(channel);
        return channel;
    }

    private ManagedChannel channel() {
        return channel("rollcall:///orders", "rollcall");
    }

    private static String call(ManagedChannel channel) {
        CallOptions patient = CallOptions.DEFAULT.withDeadlineAfter(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        return ClientCalls.blockingUnaryCall(channel, NAME, patient, "");
    }

    private static Map<String, Long> counts(ManagedChannel channel, int calls) {
        return Stream.generate(() -> call(channel))
                .limit(calls)
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    }

    private static void awaitOnly(ManagedChannel channel, String... names) {
        Eventually.until(() -> counts(channel, 50).keySet().equals(Set.of(names)));
    }

    @Test
    void calls_follow_the_weights_within_the_zone_from_the_first_one() throws IOException {
        list(serve("far", "west", 9), serve("idle", "east", 0), serve("light", "east", 1), serve("heavy", "east", 9));
        ManagedChannel channel = channel();
        assertThat(counts(channel, 20)).doesNotContainKeys("far", "idle");
        awaitOnly(channel, "light", "heavy");

        // 60 are expected, and the bounds are more than six standard deviations away.
        assertThat(counts(channel, 600))
                .containsOnlyKeys("light", "heavy")
                .hasEntrySatisfying("light", calls -> assertThat(calls).isBetween(15L, 110L));
    }

    @Test
    void calls_leave_the_zone_while_its_instance_is_dead_but_listed() throws Exception {
        list(serve("near", "east", 1), serve("far", "west", 1));
        ManagedChannel channel = channel();
        assertThat(call(channel)).isEqualTo("near");

        Objects.requireNonNull(servers.get("near")).shutdown().awaitTermination();

        assertThat(counts(channel, 20)).containsOnlyKeys("far");
    }

    @Test
    void a_channel_follows_the_list_also_to_its_end_and_back() throws IOException {
        Instance one = serve("one", "east", 1);
        Instance two = serve("two", "east", 1);
        list(one);
        ManagedChannel channel = channel();
        assertThat(call(channel)).isEqualTo("one");

        list(one.withStatus(InstanceStatus.OUT_OF_SERVICE), two);
        awaitOnly(channel, "two");

        list();
        Eventually.asserted(() -> assertThatThrownBy(() -> call(channel))
                .hasMessageStartingWith("UNAVAILABLE: the client knows no instance of orders that is UP"));

        list(one);
        Eventually.until(() -> channel.getState(false) == ConnectivityState.READY);
        assertThat(call(channel)).isEqualTo("one");
    }

    @Test
    void a_host_name_is_resolved_and_the_metadata_may_name_the_port() throws IOException {
        String port = "" + serve("one", "east", 1).port().number();
        list(
                Instance.of("orders", "localhost", Ports.refusing()).withMetadata(Map.of("gRPC_port", port)),
                Instance.of("orders", "localhost", 1).withMetadata(Map.of("gRPC_port", "70000")));

        assertThat(call(channel())).isEqualTo("one");
    }

    @Test
    void round_robin_ignores_zones_and_weights() throws IOException {
        list(serve("near", "east", 1), serve("far", "west", 0));

        awaitOnly(channel("rollcall:///orders", "round_robin"), "near", "far");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rollcall://orders", "rollcall://node:8761/orders", "rollcall:orders", "rollcall:///orders?v=2"})
    void a_target_of_another_form_is_refused(String target) {
        assertThatThrownBy(() -> channel(target, "rollcall")).hasMessageContaining("rollcall:///APPLICATION");
    }
}
