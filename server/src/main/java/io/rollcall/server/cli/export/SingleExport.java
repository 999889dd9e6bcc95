package io.rollcall.server.cli.export;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Copies persistent entries to Nacos once. A dry run only lists what would be copied, also for {@code --follow}. */
record SingleExport(NacosOpenApi nacos, boolean isDryRun, boolean takesImported) {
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
    void run(List<RegisteredInstance> instances, boolean follows, Predicate<Export> isSelected, Consumer<Row> report) {
        Map<ServiceName, List<Export>> services = new LinkedHashMap<>();
        for (RegisteredInstance instance : instances) {
            Export export = Export.of(instance).orElse(null);
            if (export == null) {
                report.accept(new Row(
                        instance.key().app(),
                        instance.key().id(),
                        Result.REFUSED,
                        "Nacos does not allow its name or address"));
            } else if (isSelected.test(export) && (export.copy().enabled() || !follows)) {
                services.computeIfAbsent(export.service(), first -> new ArrayList<>())
                        .add(export);
            }
        }
        services.forEach((service, exports) -> export(service, exports).forEach(report));
    }

    private List<Row> export(ServiceName service, List<Export> exports) {
        List<NacosInstance> copies = exports.stream().map(Export::copy).toList();
        List<NacosInstance> listed;
        try {
            listed = nacos.list(service);
        } catch (ServerReader.RefusedException refusal) {
            if (refusal.status() != 400) {
                throw refusal;
            }
            return refused(service, copies, "Nacos does not allow the name of the service");
        }
        try {
            List<NacosInstance> all = new ArrayList<>(listed);
            all.addAll(nacos.findUnlisted(
                    service, copies.stream().filter(copy -> !copy.ephemeral()).toList(), listed));
            return exports.stream().map(export -> export(export, all)).toList();
        } catch (ServerReader.RefusedException refusal) {
            return refused(service, copies, NacosTarget.explain("Nacos", refusal));
        }
    }

    private Row export(Export export, List<NacosInstance> atNacos) {
        ServiceName service = export.service();
        NacosInstance copy = export.copy();
        Result result = compare(copy, atNacos);
        if (result == Result.WOULD_COPY) {
            Optional<String> obstacle = export.isImported() && !takesImported
                    ? Optional.of("it was imported, and has left Nacos since. If it still runs, add --imported")
                    : Export.modeConflict(copy, atNacos);
            if (obstacle.isPresent()) {
                return refused(service, copy, obstacle.get());
            }
        }
        if (result == Result.WOULD_COPY && !isDryRun) {
            try {
                nacos.register(service, copy);
                result = Result.COPIED;
            } catch (ServerReader.RefusedException refusal) {
                return refused(service, copy, NacosTarget.explain("Nacos", refusal));
            }
        }
        return new Row(service.vip(), copy.id(), result, "");
    }

    private static Result compare(NacosInstance copy, List<NacosInstance> atNacos) {
        List<NacosInstance> there = atNacos.stream()
                .filter(other -> other.port() == copy.port() && other.ip().equals(copy.ip()))
                .toList();
        if (there.stream().anyMatch(other -> Export.isReplacedBy(copy, other))) {
            return Result.REGISTERED_AT_NACOS;
        }
        // Replace the mark of --follow, so that no later export takes the copy for a leftover.
        return there.stream().anyMatch(other -> Export.isUpToDate(copy, other) && !CopyMark.isFollowed(other))
                ? Result.UP_TO_DATE
                : Result.WOULD_COPY;
    }

    private static List<Row> refused(ServiceName service, List<NacosInstance> copies, String reason) {
        return copies.stream().map(copy -> refused(service, copy, reason)).toList();
    }

    private static Row refused(ServiceName service, NacosInstance copy, String reason) {
        return new Row(service.vip(), copy.id(), Result.REFUSED, reason);
    }
}
