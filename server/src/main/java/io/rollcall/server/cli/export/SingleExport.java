package io.rollcall.server.cli.export;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Copies persistent entries to Nacos once. A dry run only lists what would be copied, also for {@code --follow}. */
record SingleExport(NacosOpenApi nacos, boolean isDryRun) {
    enum Result {
        COPIED("copied"),
        WOULD_COPY("would be copied"),
        UP_TO_DATE("up to date"),
        REGISTERED_AT_NACOS("registered at Nacos itself"),
        REFUSED("refused");

        final String words;

        Result(String words) {
            this.words = words;
        }
    }

    /** @param reason empty unless the entry was refused */
    record Row(String service, String id, Result result, String reason) {}

    /** Reports each instance. Throws {@link ServerReader.RefusedException} if Nacos cannot be read. */
    void run(
            List<RegisteredInstance> instances,
            boolean asEphemeral,
            Predicate<Export> isSelected,
            Consumer<Row> report) {
        Map<ServiceName, List<NacosInstance>> services = new LinkedHashMap<>();
        for (RegisteredInstance instance : instances) {
            Export export = Export.of(instance, asEphemeral).orElse(null);
            if (export == null) {
                report.accept(new Row(
                        instance.key().app(),
                        instance.key().id(),
                        Result.REFUSED,
                        "Nacos does not allow its name or address"));
            } else if (isSelected.test(export) && (export.copy().enabled() || !asEphemeral)) {
                services.computeIfAbsent(export.service(), first -> new ArrayList<>())
                        .add(export.copy());
            }
        }
        services.forEach((service, copies) -> export(service, copies).forEach(report));
    }

    private List<Row> export(ServiceName service, List<NacosInstance> copies) {
        try {
            List<NacosInstance> listed = nacos.list(service);
            return copies.stream().map(copy -> export(service, copy, listed)).toList();
        } catch (ServerReader.RefusedException refusal) {
            if (refusal.status() != 400) {
                throw refusal;
            }
            return copies.stream()
                    .map(copy -> refused(service, copy, "Nacos does not allow the name of the service"))
                    .toList();
        }
    }

    private Row export(ServiceName service, NacosInstance copy, List<NacosInstance> listed) {
        try {
            Result result = compare(service, copy, listed);
            if (result == Result.WOULD_COPY
                    && listed.stream().anyMatch(other -> other.ephemeral() != copy.ephemeral())) {
                return refused(
                        service,
                        copy,
                        "Nacos allows one mode in a service, and has "
                                + (copy.ephemeral()
                                        ? "persistent instances in this one"
                                        : "ephemeral instances in this one. If they are copies, stop export --follow first"));
            }
            if (result == Result.WOULD_COPY && !isDryRun) {
                register(service, copy);
                result = Result.COPIED;
            }
            return new Row(service.vip(), copy.id(), result, "");
        } catch (ServerReader.RefusedException refusal) {
            return refused(service, copy, NacosTarget.explain("Nacos", refusal));
        }
    }

    private Result compare(ServiceName service, NacosInstance copy, List<NacosInstance> listed) {
        List<NacosInstance> there = listed.stream()
                .filter(other -> other.port() == copy.port() && other.ip().equals(copy.ip()))
                .toList();
        if (there.isEmpty() && !copy.ephemeral()) {
            // The list omits disabled instances. Look them up, because a persistent copy would overwrite one.
            there = nacos.findAtAddress(service, copy);
        }
        if (there.stream().anyMatch(other -> Export.isReplacedBy(copy, other))) {
            return Result.REGISTERED_AT_NACOS;
        }
        // Ignore health in the comparison, because Nacos checks the health of persistent instances itself.
        return there.stream().map(NacosInstance::unhealthy).anyMatch(copy.unhealthy()::equals)
                ? Result.UP_TO_DATE
                : Result.WOULD_COPY;
    }

    /**
     * Registers a copy. If Nacos refuses it and the service is empty, this method deletes the service and retries. A
     * service that {@code --follow} has left empty stays ephemeral for up to two minutes, and refuses persistent
     * instances.
     */
    private void register(ServiceName service, NacosInstance copy) {
        try {
            nacos.register(service, copy);
        } catch (ServerReader.RefusedException refusal) {
            if (refusal.status() == 403 || !nacos.deleteIfEmpty(service)) {
                throw refusal;
            }
            nacos.register(service, copy);
        }
    }

    private static Row refused(ServiceName service, NacosInstance copy, String reason) {
        return new Row(service.vip(), copy.id(), Result.REFUSED, reason);
    }
}
