package io.rollcall.server.cli.why;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import java.time.Duration;
import java.util.OptionalLong;

/** Registers instances as other machines would. Their addresses are only text: nothing connects to them. */
public final class Machines {
    private Machines() {}

    public static Instance shop(String id, String hostName, String ipAddr) {
        return Instance.of("SHOP", id, hostName, ipAddr, new Port(8_080, true));
    }

    /** Registers a new version, a second after the last event, and returns it. */
    public static Instance register(LocalNode node, String source, Instance instance) {
        node.pass(Duration.ofSeconds(1));
        Instance versioned = instance.withLastDirtyTimestamp(node.time.millis());
        node.registry.apply(new Change.Register(versioned, null), caller(source));
        return versioned;
    }

    static void renew(LocalNode node, String source, Instance versioned) {
        node.pass(Duration.ofSeconds(1));
        node.registry.renew(versioned.key(), OptionalLong.of(versioned.lastDirtyTimestamp()), null, caller(source));
    }

    private static Caller caller(String source) {
        return Caller.client(Caller.HTTP, null, IpLiteral.read(source).orElseThrow());
    }
}
