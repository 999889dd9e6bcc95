package io.rollcall.server.cli.export;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.cli.console.Console;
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
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Copies persistent entries to Nacos once. A dry run only lists what would be copied, also for {@code --follow}. */
record SingleExport(NacosOpenApi nacos, boolean isDryRun, boolean follows, boolean takesImported, Console console) {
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
    void run(List<RegisteredInstance> instances, Predicate<Export> isSelected, Consumer<Row> report) {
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
            // An ephemeral copy must not hide that Nacos denies the look-up to this login.
            List<NacosInstance> relevant = listed.stream()
                    .filter(other -> !(follows && other.ephemeral() && CopyMark.isIn(other.metadata())))
                    .toList();
            nacos
                    .findUnlisted(
                            service,
                            copies.stream().filter(copy -> !copy.ephemeral()).toList(),
                            relevant)
                    .stream()
                    .filter(found ->
                            listed.stream().noneMatch(other -> other.address().equals(found.address())))
                    .forEach(all::add);
            return withdrawIfEnabled(
                    service,
                    copies,
                    exports.stream().map(export -> export(export, all)).toList());
        } catch (ServerReader.RefusedException refusal) {
            if (follows && Export.needsEphemeralCopies(refusal, listed)) {
                return exports.stream()
                        .map(export -> export(export.asEphemeral(), listed))
                        .toList();
            }
            return refused(service, copies, NacosTarget.explain("Nacos", refusal));
        }
    }

    /** Removes each new copy of a drained entry that Nacos offers anyway. Nacos does so if an operator has enabled its address. */
    private List<Row> withdrawIfEnabled(ServiceName service, List<NacosInstance> copies, List<Row> rows) {
        List<Integer> drained = IntStream.range(0, rows.size())
                .filter(i ->
                        rows.get(i).result() == Result.COPIED && !copies.get(i).enabled())
                .boxed()
                .toList();
        if (drained.isEmpty()) {
            return rows;
        }
        console.sleep(PersistentService.LIST_DELAY);
        Set<String> offered = nacos.list(service).stream()
                .filter(listed -> listed.enabled() && CopyMark.isIn(listed.metadata()))
                .map(NacosInstance::address)
                .collect(Collectors.toSet());
        List<Row> checked = new ArrayList<>(rows);
        for (int i : drained) {
            if (offered.contains(copies.get(i).address())) {
                nacos.deregister(service, copies.get(i));
                checked.set(
                        i,
                        refused(
                                service,
                                copies.get(i),
                                "it is drained, but an operator has enabled its address at Nacos. Undrain it, or repeat this in two minutes"));
            }
        }
        return checked;
    }

    private Row export(Export export, List<NacosInstance> atNacos) {
        ServiceName service = export.service();
        NacosInstance copy = export.copy();
        Result result = compare(copy, atNacos);
        if (result == Result.WOULD_COPY) {
            boolean updatesCopy = !follows && export.hasCopyIn(atNacos);
            Optional<String> obstacle = export.isImported() && !takesImported && !updatesCopy
                    ? Optional.of("it was imported, and has left Nacos since. If it still runs, add --imported")
                    : Export.modeConflict(copy, atNacos);
            if (obstacle.isPresent()) {
                return refused(service, copy, obstacle.get());
            }
        }
        if (result == Result.WOULD_COPY && !isDryRun) {
            try {
                nacos.register(service, copy.enabled() ? copy : copy.unhealthy());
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
