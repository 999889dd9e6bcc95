package io.rollcall.server.protocol.nacos;

import io.rollcall.client.model.Port;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The naming service of Nacos. A node without {@code nacos.port} loads no other class of this package. */
public final class NacosFeature implements Feature {
    public static final Key<Optional<Integer>> PORT = Key.optionalPort(
                    "nacos.port",
                    "Port for Nacos clients, usually 8848. gRPC uses this port plus 1000. See docs/nacos.md.")
            .shared(Key::presence);

    public static final Key<Boolean> REFUSE_CONFIG_READS = Key.flag(
                    "nacos.refuse-config-reads",
                    true,
                    "Whether Nacos clients that read configuration get error 403. If not, they start without their configuration.")
            .shared();

    /** Clients add this to the port that they are configured with. */
    public static final int GRPC_OFFSET = 1_000;

    /** Creates the reader of a Nacos server, which needs no {@code nacos.port}. */
    public static ServerReader reader(ServerReader.Source source, ServerReader.Http http) {
        return new NacosReader(source, http);
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(PORT, REFUSE_CONFIG_READS);
    }

    @Override
    public boolean isOn(Config config) {
        return config.get(PORT).isPresent();
    }

    @Override
    public void validate(Config config) {
        int port = config.get(PORT).orElseThrow();
        int main = config.get(Keys.PORT);
        if (port + GRPC_OFFSET > Port.GREATEST) {
            throw new InvalidConfigException("nacos.port: gRPC needs the port 1000 above " + port
                    + ", which does not exist; use up to " + (Port.GREATEST - GRPC_OFFSET));
        }
        if (port != 0 && (main == port || main == port + GRPC_OFFSET)) {
            throw new InvalidConfigException("nacos.port: Nacos needs the ports " + port + " and "
                    + (port + GRPC_OFFSET) + ", but port is " + main + "; change one of the two keys");
        }
    }

    @Override
    public List<OwnPort> ports(Config config) {
        int port = config.get(PORT).orElseThrow();
        return IntStream.of(port, port == 0 ? 0 : port + GRPC_OFFSET)
                .distinct()
                .mapToObj(number -> new OwnPort(config.get(Keys.BIND), PORT, number, OwnPort.Transport.TCP))
                .toList();
    }

    @Override
    public List<Finding> examine(Config config) {
        return config.needsTls()
                ? List.of(
                        Finding.note("Nacos clients need TLS for both HTTP and gRPC, which are separate settings of the"
                                + " client; see docs/nacos.md"))
                : List.of();
    }

    @Override
    public Part open(NodeContext node) {
        node.grace().protect("nacos", node.config().needsTls() ? "https" : "http");
        return NacosPart.open(node);
    }
}
