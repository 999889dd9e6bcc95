package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.discovery.ScriptedDns;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The real environment, with limits that a slow machine does not exceed, a resolver that asks no name server, and virtual ports. */
public class PatientEnvironment extends SystemEnvironment {
    /**
     * Jersey warns of each resource at each start of a node. The product turns these warnings off too. The list is a field
     * because {@code java.util.logging} forgets the level of a logger that has no references.
     */
    private static final List<Logger> NOISY_LOGGERS = List.of(
            Logger.getLogger("org.glassfish.jersey.internal.inject.Providers"),
            Logger.getLogger("org.glassfish.jersey.message.internal.MessagingBinders"));

    static {
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.SEVERE));
    }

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
