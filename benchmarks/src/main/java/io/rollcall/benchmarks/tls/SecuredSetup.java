package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.load.FleetLogins;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The certificates and logins of a run, and the one thread of all its clients. */
final class SecuredSetup implements AutoCloseable {
    final TlsSettings settings;
    final Path folder = Files.createTempDirectory("rollcall-benchmark-");
    final FleetLogins logins = new FleetLogins(folder);
    final Fleet fleet;

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    final EventLoop loop = threads.next();

    private List<String> tokens = List.of();

    SecuredSetup(TlsSettings settings) throws IOException {
        this.settings = settings;
        fleet = Fleet.of(settings.clients());
    }

    TestIdentity serverIdentity(String key) {
        return logins.authority().issueWithKey("node-" + key, key, key.equals("RSA") ? 2_048 : 256);
    }

    /** The token of each instance of the fleet. */
    List<String> tokens() {
        if (tokens.isEmpty()) {
            tokens = fleet.all().parallelStream().map(logins::token).toList();
        }
        return tokens;
    }

    /** Starts a node with the start script's JVM flags. {@code launcher} precedes the command of the JVM. */
    Server launch(String name, int port, List<String> launcher, String[] security, String... more) throws IOException {
        ProcessBuilder program = Jvm.command(
                StartScript.flags(settings.server(), settings.jvm()),
                List.of("-jar", settings.server().toString(), "serve", "--log.level=warn", "--port=" + port));
        program.command().addAll(0, launcher);
        program.command().addAll(List.of(security));
        program.command().addAll(List.of(more));
        return Server.startNode(name, port, program);
    }

    @Override
    public void close() throws IOException {
        var _ = threads.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        Disk.remove(folder);
    }
}
