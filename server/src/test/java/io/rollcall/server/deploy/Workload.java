package io.rollcall.server.deploy;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Instances that renew every second. Each prefers one node, and uses the next while that one fails. */
public final class Workload implements AutoCloseable {
    private final BackgroundTasks tasks = new BackgroundTasks(4);
    private final List<Client> clients = new ArrayList<>();
    private final List<? extends HttpTarget> nodes;
    private final Duration lease;

    public Workload(List<? extends HttpTarget> nodes, Duration lease) {
        this.nodes = nodes;
        this.lease = lease;
    }

    /** Starts an instance, and waits until it is UP. */
    public Client start(String namespace, String application, String host) {
        Client client = starting(namespace, application, host);
        client.report("UP");
        return client;
    }

    /** Starts an instance that stays STARTING. */
    public Client starting(String namespace, String application, String host) {
        Client client = new Client(namespace, application, host, clients.size());
        clients.add(client);
        client.report("STARTING");
        tasks.pausing(Duration.ofSeconds(1), client::renew);
        return client;
    }

    List<Client> on(String host) {
        return clients.stream().filter(client -> client.host.equals(host)).toList();
    }

    /** Simulates a caller that looks up an application of the namespace {@code public} at one node every second. */
    void call(String application, HttpTarget node) {
        tasks.pausing(Duration.ofSeconds(1), () -> node.trySend("GET", "/eureka/apps/" + application, "", lease));
    }

    @Override
    public void close() {
        tasks.close();
    }

    /** The client of one instance, whose id is its host. */
    public final class Client {
        private final String application;
        private final String host;
        private final String path;
        private final int firstNode;
        private String registration = "";
        private long dirtyTimestamp;
        private boolean isRunning;

        private Client(String namespace, String application, String host, int firstNode) {
            this.application = application;
            this.host = host;
            this.path = "/ns/" + namespace + "/eureka/apps/" + application;
            this.firstNode = firstNode;
        }

        /** Registers with this status, also after a crash. */
        public synchronized void report(String status) {
            dirtyTimestamp = Math.max(dirtyTimestamp + 1, System.currentTimeMillis());
            String body = InstanceBody.up(application, host)
                    .with("hostName", host)
                    .with("ipAddr", host)
                    .with("status", status)
                    .with("lastDirtyTimestamp", String.valueOf(dirtyTimestamp))
                    .with("leaseInfo", Map.of("renewalIntervalInSecs", 1, "durationInSecs", lease.toSeconds()))
                    .json();
            Eventually.until("the registration of " + application, () -> send("POST", path, body) == 204);
            registration = body;
            isRunning = true;
        }

        public synchronized void crash() {
            isRunning = false;
        }

        /** Reports DOWN and cancels, as a Spring application does at shutdown. */
        public synchronized void stop() {
            report("DOWN");
            isRunning = false;
            send("DELETE", path + "/" + host, "");
        }

        private synchronized void renew() {
            if (isRunning && send("PUT", path + "/" + host, "") == 404) {
                send("POST", path, registration);
            }
        }

        /** Tries each node, and returns the first HTTP status below 500, or 0 if all nodes fail. */
        private int send(String method, String target, String body) {
            for (int i = 0; i < nodes.size(); i++) {
                HttpTarget node = nodes.get((firstNode + i) % nodes.size());
                int status = node.trySend(method, target, body, lease).status();
                if (status > 0 && status < 500) {
                    return status;
                }
            }
            return 0;
        }
    }
}
