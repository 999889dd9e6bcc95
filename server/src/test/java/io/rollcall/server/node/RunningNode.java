package io.rollcall.server.node;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A complete node in this process, on a free port unless its settings name one. */
public class RunningNode implements HttpTarget, AutoCloseable {
    public final Node node;

    /** @param settings each of the form {@code key=value} */
    public RunningNode(String... settings) {
        this(settings(settings));
    }

    public RunningNode(Map<String, String> settings) {
        this(new Node(config(settings)));
    }

    /** Starts a node with a warm-up of its own. */
    RunningNode(WarmUp warmUp) {
        this(warmUp, Map.of());
    }

    RunningNode(WarmUp warmUp, Map<String, String> settings) {
        this(new Node(
                config(settings),
                new SystemEnvironment(),
                Stream.concat(Features.ALL.stream(), Stream.of(warmUp)).toList()));
        node.logForOperator();
    }

    private RunningNode(Node node) {
        this.node = node;
        try {
            node.start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Config config(Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(Map.of("port", "0", "shutdown.grace", "0ms"));
        all.putAll(settings);
        return Features.config(all);
    }

    /** Returns settings that are written as {@code key=value}. */
    public static Map<String, String> settings(String... settings) {
        Map<String, String> read = new TreeMap<>();
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            read.put(parts[0], parts[1]);
        }
        return read;
    }

    public void register(RegisteredInstance... instances) {
        for (RegisteredInstance instance : instances) {
            node.registry().apply(new Change.Register(instance, null), Caller.NODE);
        }
    }

    public @Nullable LiveInstance instance(String app, String id) {
        return node.registry().get(new InstanceKey(app, id));
    }

    public int port() {
        return node.port();
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + port();
    }

    /** The service URL to configure in Eureka clients. */
    public String serviceUrl() {
        return url() + "/eureka/";
    }

    @Override
    public void close() {
        node.close();
    }
}
