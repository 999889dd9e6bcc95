package io.rollcall.server.cli.export;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A Nacos server in memory. Like the real one, it keeps each connection's batches apart, and lists equal instances once. */
final class MemoryNacos {
    /** Nacos's default limit for the characters of an instance's metadata. */
    static final int MAX_METADATA = 1_024;

    final List<Connection> connections = new ArrayList<>();

    /** The service name of each batch request received so far, including refused ones. */
    final List<String> writes = new ArrayList<>();

    final Set<String> forbidden = new HashSet<>();
    boolean isSilent;
    boolean failsLogins;

    Connection connect() {
        requireAnswer();
        Connection connection = new Connection();
        connections.add(connection);
        return connection;
    }

    private void requireAnswer() {
        if (isSilent) {
            throw new CommandFailedException("no response");
        }
    }

    List<NacosInstance> list(String service) {
        return connections.stream()
                .flatMap(each -> each.batches.getOrDefault(service, List.of()).stream())
                .distinct()
                .toList();
    }

    List<Integer> ports(String service) {
        return list(service).stream().map(NacosInstance::port).sorted().toList();
    }

    final class Connection implements CopyConnection {
        final Map<String, List<NacosInstance>> batches = new HashMap<>();

        @Override
        public Supplier<List<NacosInstance>> list(ServiceName service) {
            return () -> {
                requireAnswer();
                if (failsLogins) {
                    throw new FailedLoginException("needs a new login");
                }
                return MemoryNacos.this.list(service.name());
            };
        }

        @Override
        public Runnable replace(ServiceName service, List<NacosInstance> copies) {
            writes.add(service.name());
            return () -> {
                if (forbidden.contains(service.name())) {
                    throw new ServerReader.RefusedException(403, "says: no right");
                }
                if (copies.stream().anyMatch(copy -> copy.metadata().toString().length() > MAX_METADATA)) {
                    throw new ServerReader.RefusedException(400, "says: too long");
                }
                batches.put(service.name(), copies);
            };
        }

        @Override
        public Runnable ping() {
            return MemoryNacos.this::requireAnswer;
        }

        @Override
        public boolean answerServer() {
            return connections.contains(this);
        }

        @Override
        public void close() {
            connections.remove(this);
        }
    }
}
