package io.rollcall.server.cli.migration;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Copies the instances of one registry to another. Each imported instance gets one lease, as
 * after any registration. It stays if its client renews it at the new registry.
 */
final class RegistryImport {
    private static final int INCOMPLETE = 1;

    private static final int MAX_LINES = 10_000;
    private static final int MAX_NAME_LENGTH = 120;

    private final RegistryHttp http;
    private final ListingReader reader;
    private final Console console;
    private final boolean json;
    private final PrintWriter out;

    /** @param json whether to print one JSON document instead of lines */
    RegistryImport(RegistryHttp http, Console console, boolean json) {
        this.http = http;
        this.reader = new ListingReader(http);
        this.console = console;
        this.json = json;
        this.out = json ? new PrintWriter(Writer.nullWriter()) : console.out();
    }

    /** Dry run: prints what an import would do, and changes nothing. */
    int dryRun(Supplier<Listing> from, Optional<RegistryAddress> to) {
        Listing source = from.get();
        ImportPlan plan = plan(source, to.map(reader::read).orElse(null));
        lines(plan.bring().stream().map(RegistryImport::line).toList());
        odd(source);
        exceptions(source, plan, plan.refused());
        out.println("A dry run: nothing was changed. "
                + Words.counted(plan.bring().size(), "instance")
                + " would come over, " + plan.same().size() + " are there alike, "
                + plan.left().size() + " would be left, "
                + (plan.refused().size() + source.unusable().size()) + " cannot come.");
        document(source, plan, plan.refused(), true);
        return code(source, plan.refused());
    }

    int run(Supplier<Listing> from, RegistryAddress to) {
        Listing source = from.get();
        Listing target = reader.read(to);
        ImportPlan plan = plan(source, target);
        odd(source);
        Map<InstanceKey, String> refused = new LinkedHashMap<>(plan.refused());
        RegistrationSender sender = new RegistrationSender(http, to, target.base(), console);
        sender.send(plan.bring());
        sender.confirm(plan.bring(), reader.read(to));
        refused.putAll(sender.refused());
        exceptions(source, plan, refused);
        int came = plan.bring().size() + plan.refused().size() - refused.size();
        out.println(Words.counted(came, "instance") + " came over, "
                + plan.same().size() + " were there alike, "
                + plan.left().size() + " were left, "
                + (refused.size() + source.unusable().size())
                + " did not come.");
        List<RegisteredInstance> leased = plan.bring().stream()
                .filter(each -> !Listing.isPersistent(each) && !refused.containsKey(each.key()))
                .toList();
        if (!leased.isEmpty()) {
            out.println((leased.size() == came ? "Each" : "Each ephemeral one") + " lives for one lease now, "
                    + leases(leased)
                    + ", unless its client comes to this registry"
                    + (source.isOfNacos() ? "." : ", or the node hears of it from --eureka-peers."));
        }
        document(source, plan, refused, false);
        return code(source, refused);
    }

    private void document(Listing source, ImportPlan plan, Map<InstanceKey, String> refused, boolean dryRun) {
        if (!json) {
            return;
        }
        List<Named> imported = plan.bring().stream()
                .map(RegisteredInstance::key)
                .filter(key -> !refused.containsKey(key))
                .map(key -> new Named(key.app(), key.id(), null))
                .toList();
        List<Named> notImported = new ArrayList<>(Named.all(refused));
        source.unusable().forEach(each -> notImported.add(new Named(each.app(), each.id(), each.reason())));
        console.printJson(new Printed(dryRun, imported, plan.same().size(), Named.all(plan.left()), notImported));
    }

    record Printed(boolean dryRun, List<Named> imported, int alike, List<Named> left, List<Named> notImported) {}

    record Named(
            String app,
            String id,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String why) {
        static List<Named> all(Map<InstanceKey, String> reasons) {
            return reasons.entrySet().stream()
                    .map(each -> new Named(each.getKey().app(), each.getKey().id(), each.getValue()))
                    .toList();
        }
    }

    private ImportPlan plan(Listing source, @Nullable Listing target) {
        out.println("from: " + source.base() + " has " + source.size());
        if (target != null) {
            out.println("to:   " + target.base() + " has " + target.size());
        }
        return ImportPlan.of(source, target, console.wall().millis());
    }

    private static String leases(List<RegisteredInstance> brought) {
        IntSummaryStatistics seconds = brought.stream()
                .mapToInt(instance -> instance.instance().lease().durationSeconds())
                .summaryStatistics();
        return (seconds.getMin() == seconds.getMax() ? "" : seconds.getMin() + " to ") + seconds.getMax() + " s";
    }

    private static int code(Listing source, Map<InstanceKey, String> refused) {
        return refused.isEmpty() && source.unusable().isEmpty() ? 0 : INCOMPLETE;
    }

    private static String line(RegisteredInstance shown) {
        Instance instance = shown.instance();
        InstanceStatus override = shown.registration().overriddenStatus();
        return "  " + name(instance.key()) + "  " + instance.status()
                + (override == InstanceStatus.UNKNOWN ? "" : " (override " + override + ")") + "  "
                + HostAndPort.join(
                        Excerpt.of(instance.hostName(), MAX_NAME_LENGTH),
                        instance.port().number())
                + (Listing.isPersistent(shown)
                        ? "  persistent"
                        : "  lease " + instance.lease().durationSeconds() + " s");
    }

    private static String name(InstanceKey key) {
        return Excerpt.of(key.toString(), MAX_NAME_LENGTH);
    }

    private void odd(Listing source) {
        if (source.isOfNacos()) {
            console.warn("Nacos lists no disabled instance, so none comes over."
                    + " Enable such instances first, or register them at Rollcall.");
        }
        lines(InstanceWarnings.of(source.instances(), console.wall().instant()).stream()
                .map(oddity -> "odd: " + name(oddity.key()) + ": " + oddity.what())
                .toList());
    }

    private void exceptions(Listing source, ImportPlan plan, Map<InstanceKey, String> refused) {
        lines(named("left: ", plan.left()));
        lines(named("not taken: ", refused));
        lines(source.unusable().stream()
                .map(unusable -> "cannot be read: " + unusable.app() + "/" + unusable.id() + ": " + unusable.reason())
                .toList());
    }

    private static List<String> named(String kind, Map<InstanceKey, String> reasons) {
        return reasons.entrySet().stream()
                .map(entry -> kind + name(entry.getKey()) + ": " + entry.getValue())
                .toList();
    }

    private void lines(List<String> lines) {
        lines.stream().limit(MAX_LINES).forEach(out::println);
        if (lines.size() > MAX_LINES) {
            out.println("... and " + (lines.size() - MAX_LINES) + " more of these");
        }
    }
}
