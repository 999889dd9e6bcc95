package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;

/** The process of an instance that registers and renews like a Eureka client, until it is killed. */
final class KilledInstance {
    static final Pattern REGISTERED = Pattern.compile("registered");

    private KilledInstance() {}

    static Instance instance(int number) {
        return Instances.up("MORTAL", "mortal-" + number).withLastDirtyTimestamp(Fleet.DIRTY);
    }

    /**
     * Renews until the process is killed.
     *
     * @param arguments the registry's port and the instance's number
     */
    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[0]);
        Instance instance = instance(Integer.parseInt(arguments[1]));
        // A Eureka server doubles the lease with the first renewal, which every real instance has sent after a short
        // time.
        Load.send(port, 1, LoadRequest.register(instance), LoadRequest.renew(instance));
        System.out.println(REGISTERED);
        while (true) {
            Pace.pause(Duration.ofSeconds(30));
            Load.send(port, 1, LoadRequest.renew(instance));
        }
    }
}
