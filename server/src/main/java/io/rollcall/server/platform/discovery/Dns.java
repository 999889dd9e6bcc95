package io.rollcall.server.platform.discovery;

import java.io.IOException;
import java.util.List;

/** DNS queries. Every method may block for seconds. */
public interface Dns {
    /** Returns at least one IP address, as text without brackets, or throws. */
    List<String> addresses(String host) throws IOException;

    /** Returns at least one SRV target, or throws. */
    List<Target> targets(String service) throws IOException;

    record Target(String host, int port) {}
}
