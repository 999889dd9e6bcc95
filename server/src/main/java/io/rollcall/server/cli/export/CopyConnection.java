package io.rollcall.server.cli.export;

import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.util.List;
import java.util.function.Supplier;

/**
 * A connection to Nacos that owns copies. Nacos keeps the instances of each connection apart, so no request here can
 * change the instance of another client. Not thread-safe.
 *
 * <p>A request method returns without waiting. The returned supplier or task blocks until the answer arrives. It throws
 * {@link ServerReader.RefusedException} if Nacos refuses the request, or {@link CommandFailedException} if this
 * connection must be replaced.
 */
interface CopyConnection extends AutoCloseable {
    /** Returns the enabled instances of a service, from all clients. */
    Supplier<List<NacosInstance>> list(ServiceName service);

    /** Makes these copies the connection's only instances of a service. */
    Runnable replace(ServiceName service, List<NacosInstance> copies);

    /** Sends a health check request. */
    Runnable ping();

    /** See {@link NacosChannel#answerServer}. */
    boolean answerServer();

    /** Ends the connection, and so removes its copies. */
    @Override
    void close();
}
