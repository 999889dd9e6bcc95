package io.rollcall.replication.sim.mixed;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.eureka.EurekaReply.Result;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.sim.Kernel;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A registry server of either kind, as clients and old peers see it. Client operations return the HTTP status. Only a
 * server that is up may be called.
 */
interface Site {
    PeerAddress address();

    Kernel.Host host();

    boolean isUp();

    /** How often the server has started. Only a server that can be paused needs to count. */
    default int starts() {
        return 0;
    }

    int register(RegisteredInstance incoming);

    int renew(InstanceKey key, OptionalLong dirty);

    int cancel(InstanceKey key);

    int setStatus(InstanceKey key, InstanceStatus value);

    int clearStatus(InstanceKey key, InstanceStatus fallback);

    /** Processes a batch of a peer, in order. */
    List<Result> take(List<Told> batch);

    /** Returns the instance as it is listed, or null. */
    @Nullable
    Instance shows(InstanceKey key);

    List<RegisteredInstance> all();
}
