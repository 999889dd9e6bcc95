package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.discovery.ScriptedDns;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.testkit.Eventually;
import java.time.Duration;

/** The real environment, with limits that a slow machine does not exceed, a resolver that asks no name server, and virtual ports. */
public class PatientEnvironment extends SystemEnvironment {
    private final HttpTuning tuning;
    private final ScriptedDns dns = new ScriptedDns();
    final VirtualPorts ports = new VirtualPorts();

    public PatientEnvironment(HttpTuning tuning) {
        this.tuning = tuning;
    }

    @Override
    public ScriptedDns dns() {
        return dns;
    }

    @Override
    public PortConnector connector(Loop loop) {
        return ports.connector(loop);
    }

    @Override
    public HttpTuning httpTuning() {
        return tuning;
    }

    @Override
    public Duration realLimit(Duration usual) {
        return Eventually.PATIENCE;
    }
}
