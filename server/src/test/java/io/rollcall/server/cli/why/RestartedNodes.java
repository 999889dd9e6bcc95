package io.rollcall.server.cli.why;

import io.rollcall.client.model.Instance;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Starts nodes that remember an instance from before their restart. */
public final class RestartedNodes {
    private RestartedNodes() {}

    /** Returns a node that lists the instance for 80 s more, unless it registers again. */
    public static LocalNode remembering(Instance instance, Path folder, String... settings) {
        VirtualTime time = new VirtualTime();
        LocalNode.Setup setup = LocalNode.with(Stream.concat(
                                Stream.of("port=" + Ports.free(), "data-dir=" + folder, "remember=true"),
                                Stream.of(settings))
                        .toArray(String[]::new))
                .on(time);
        try (LocalNode first = setup.start()) {
            time.pass(Duration.ZERO);
            first.register(instance);
        }
        time.pass(Duration.ofSeconds(1));
        LocalNode restarted = setup.start();
        time.pass(Duration.ofSeconds(10));
        return restarted;
    }
}
