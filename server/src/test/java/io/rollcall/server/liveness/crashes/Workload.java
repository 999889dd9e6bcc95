package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Processes with ports and connections in virtual time. Their addresses are only text: nothing connects to them. */
final class Workload {
    private final VirtualTime time;
    private final List<Program> programs = new ArrayList<>();

    Workload(VirtualTime time) {
        this.time = time;
    }

    /** One process, which renews over a kept connection unless a test changes that. */
    final class Program {
        final Instance instance;
        final InstanceKey key;
        private final InetAddress source;
        LocalNode node;
        ClientConnection connection = new ClientConnection(isOn -> true);
        boolean keepsConnection = true;
        boolean renews = true;
        int intervalSeconds = 30;
        private int silentSeconds;
        private int secondsUntilBreak;

        private Program(LocalNode node, Instance instance, String source) {
            this.node = node;
            this.instance = instance.withLastDirtyTimestamp(time.millis());
            this.key = instance.key();
            this.source = IpLiteral.read(source).orElseThrow();
        }

        private Caller caller() {
            return Caller.client(Caller.HTTP, null, source).withConnection(connection);
        }

        void renew() {
            silentSeconds = 0;
            if (connection.state() != ClientConnection.State.OPEN) {
                connection = new ClientConnection(isOn -> true);
            }
            node.registry.renew(key, OptionalLong.of(instance.lastDirtyTimestamp()), null, caller());
            if (!keepsConnection) {
                connection.closedByClient();
            }
        }

        void setPort(Result result) {
            node.ports.set(instance.ipAddr(), instance.port().number(), result);
        }

        void fallSilent(Result port) {
            renews = false;
            setPort(port);
        }

        /** Keepalive ends a kept connection after six seconds. */
        void losePower() {
            fallSilent(Result.UNANSWERED);
            secondsUntilBreak = 6;
        }

        void kill() {
            fallSilent(Result.REFUSED);
            connection.closedByClient();
        }

        int connects() {
            return node.ports.connects(instance.ipAddr(), instance.port().number());
        }

        @Nullable
        HoldReason hold() {
            return node.node.liveness().crashes().findings().held().get(key);
        }
    }

    static Instance instance(String app, String address) {
        return Instance.of(app, address, address, address, new Port(8_080, true))
                .withStatus(InstanceStatus.UP);
    }

    Program start(LocalNode node, String app, String address) {
        return start(node, instance(app, address), address);
    }

    Program start(LocalNode node, Instance instance, String source) {
        Program program = new Program(node, instance, source);
        program.setPort(Result.ACCEPTED);
        assertThat(node.registry
                        .apply(new Change.Register(program.instance, null), program.caller())
                        .isSuccess())
                .isTrue();
        programs.add(program);
        return program;
    }

    /** Starts a process whose frequent renewals stand for those of a large fleet. */
    Program startWitness(LocalNode node) {
        Program witness = start(node, "WITNESS", "10.9.9.9");
        witness.intervalSeconds = 1;
        return witness;
    }

    void pass(int seconds) {
        passChecking(seconds, () -> {});
    }

    void passChecking(int seconds, Runnable check) {
        for (int i = 0; i < seconds; i++) {
            time.pass(Duration.ofSeconds(1));
            check.run();
            for (Program program : programs) {
                if (--program.secondsUntilBreak == 0) {
                    program.connection.end(ClientConnection.State.BROKEN);
                }
                if (++program.silentSeconds >= program.intervalSeconds && program.renews) {
                    program.renew();
                }
            }
        }
    }
}
