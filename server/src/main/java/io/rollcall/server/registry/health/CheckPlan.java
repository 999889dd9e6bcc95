package io.rollcall.server.registry.health;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.platform.network.IpLiteral;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Whether and how an entry is checked, computed from its content and the rules. */
public sealed interface CheckPlan {

    /** The last label begins with a letter, because resolvers read forms such as {@code 127.1} as addresses. */
    Pattern HOST_NAME = Pattern.compile("(?=.{1,253}$)([\\w-]{1,63}\\.)*[A-Za-z][\\w-]{0,62}\\.?");

    /**
     * An entry that is checked.
     *
     * @param address null if each check resolves the host
     * @param registrar the address that has registered the entry; null if unknown
     * @param isOfOperator whether an operator of the whole node has chosen the target
     */
    record Checked(
            CheckSpec spec,
            @Nullable InetAddress address,
            String host,
            int port,
            @Nullable InetAddress registrar,
            boolean isOfOperator)
            implements CheckPlan {
        /** Returns why the check may not connect to an address of its host; null if it may. */
        @Nullable
        CheckProblem refusal(InetAddress target, AllowList allowed) {
            if (isOfOperator && allowed.permitsForOperator(target, port)) {
                return null;
            }
            return allowed.refusal(target, port, registrar)
                    .map(why -> new CheckProblem(
                            why, AllowList.entryFor(target, port, registrar).orElse(null), false))
                    .orElse(null);
        }

        public CheckTarget targetAt(InetAddress permitted) {
            return new CheckTarget(
                    spec.kind(),
                    permitted,
                    port,
                    host,
                    spec.request(),
                    spec.timing().timeout());
        }

        public String where() {
            return address == null ? host + ":" + port : IpLiteral.withPort(address, port);
        }
    }

    /** An entry that is not checked: broken if a check was requested, but its configuration is invalid. */
    record Unchecked(boolean broken, String why) implements CheckPlan {}

    Unchecked OFF = new Unchecked(false, "health checks are off at this node (health.enabled)");
    Unchecked ONLY_SETTINGS =
            new Unchecked(true, "settings are given for a check, but neither rollcall.check nor a rule asks for one");
    Unchecked NOT_ASKED = new Unchecked(false, "no rule and no metadata asks for a check");

    static CheckPlan of(InstanceKey key, byte[] members, Supplier<Instance> decoded, CheckSettings settings) {
        if (!settings.enabled()) {
            return OFF;
        }
        if (settings.rules().forApplication(key.app()).isEmpty() && !CheckMetadata.mayBeConfiguredIn(members)) {
            return NOT_ASKED;
        }
        Instance instance = decoded.get();
        // A default check was not requested, so it applies only if it can run.
        return CheckMetadata.byDefault(instance.metadata())
                .filter(spec -> !settings.rules().cover(key.app()))
                .map(spec -> checked(instance, spec))
                .filter(plan -> plan instanceof Checked checked
                        && checked.address() != null
                        && checked.refusal(checked.address(), settings.allowed()) == null)
                .orElseGet(() -> of(instance, settings.rules()));
    }

    static CheckPlan of(Instance instance, CheckRules rules) {
        try {
            @Nullable CheckSpec rule = rules.forApplication(instance.app()).orElse(null);
            Optional<CheckSpec> spec = CheckMetadata.over(rule, instance.metadata());
            if (spec.isPresent()) {
                return checked(instance, spec.get());
            }
            return CheckMetadata.hasOnlySettings(instance.metadata()) ? ONLY_SETTINGS : NOT_ASKED;
        } catch (IllegalArgumentException broken) {
            return new Unchecked(true, String.valueOf(broken.getMessage()));
        }
    }

    private static CheckPlan checked(Instance instance, CheckSpec spec) {
        Optional<InetAddress> address = IpLiteral.read(instance.ipAddr());
        if (address.isEmpty() && !HOST_NAME.matcher(instance.hostName()).matches()) {
            return new Unchecked(
                    true,
                    "its ipAddr '" + Excerpt.of(instance.ipAddr(), 80)
                            + "' is not a plain IP address, and its hostName is no DNS name");
        }
        int port = spec.port().orElseGet(() -> defaultPort(instance, spec.kind()));
        if (port == 0) {
            return new Unchecked(
                    true, "it has no enabled port for " + spec.kind().word() + "; set rollcall.check.port");
        }
        String from = instance.metadata().get(CheckSpec.REGISTERED_FROM);
        InetAddress registrar = from == null ? null : IpLiteral.read(from).orElse(null);
        return new Checked(
                spec,
                address.orElse(null),
                instance.hostName(),
                port,
                registrar,
                CheckSpec.OPERATOR.equals(instance.metadata().get(CheckSpec.REGISTERED_BY)));
    }

    /** Returns 0 if there is none. The answer of a TLS port to plain HTTP would not show whether it is healthy. */
    private static int defaultPort(Instance instance, CheckSpec.Kind kind) {
        int plain = numberIfEnabled(instance.port());
        int secure = numberIfEnabled(instance.securePort());
        return switch (kind) {
            case HTTP -> plain;
            case HTTPS -> secure;
            case TCP -> plain == 0 ? secure : plain;
        };
    }

    private static int numberIfEnabled(Port port) {
        return port.enabled() ? port.number() : 0;
    }
}
