package io.rollcall.server.conformance.readers.crashes;

import io.rollcall.server.platform.network.PortConnector.Result;

/** The ways in which a client stops renewing, as its home sees them. */
public enum Crash {
    KILLED(true, Result.REFUSED),
    /** The address of a killed container vanishes. */
    VANISHED(true, Result.UNANSWERED),
    /** A sidecar, or the next process at the address, still accepts connections. */
    BEHIND_SIDECAR(true, Result.ACCEPTED),
    /** A firewall rejects the packets of a process that may still run. */
    REJECTED(false, Result.REFUSED),
    LOST_POWER(false, Result.UNANSWERED),
    HUNG(false, Result.ACCEPTED);

    public final boolean closesConnection;
    public final Result port;

    /** Whether TCP keepalive ends a kept connection. */
    public boolean breaksConnection() {
        return !closesConnection && port != Result.ACCEPTED;
    }

    Crash(boolean closesConnection, Result port) {
        this.closesConnection = closesConnection;
        this.port = port;
    }
}
