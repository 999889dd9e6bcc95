package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.issuers.IssuerKeys;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.issuers.ProviderException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Fetches the keys of each issuer as a node does, but saves nothing. */
record IssuerCheck(Config config) implements Check {
    @Override
    public List<Finding> run() {
        try (Environment environment = new SystemEnvironment()) {
            List<CompletableFuture<Finding>> running = Issuers.open(config, environment, new UnsavedFiles()).stream()
                    .flatMap(issuers -> issuers.all().stream())
                    .map(IssuerCheck::probe)
                    .toList();
            return Stream.concat(
                            running.stream().map(CompletableFuture::join),
                            config.get(Keys.ISSUERS).stream()
                                    .filter(issuer -> issuer.grace().isZero())
                                    .map(IssuerCheck::adviseGrace))
                    .toList();
        } catch (InvalidConfigException unusable) {
            return List.of(Finding.problem(String.valueOf(unusable.getMessage())));
        }
    }

    private static Finding adviseGrace(Issuer issuer) {
        return Finding.note(
                "Issuer " + issuer.name()
                        + " has no grace. If it stops issuing tokens, the instances that use them expire.",
                "Add grace=1h to its entry in the setting 'issuers', unless only people sign in there.");
    }

    private static CompletableFuture<Finding> probe(IssuerKeys keys) {
        String name = keys.issuer().name();
        return keys.probe()
                .handle((count, failure) -> failure == null
                        ? Finding.ok(
                                "Issuer " + name + " has " + count + (count == 1 ? " signing key." : " signing keys."))
                        : Finding.problem(
                                "The keys of issuer " + name + " cannot be fetched: "
                                        + ProviderException.reason(failure) + ".",
                                "Check the provider, and its entry in the setting 'issuers'."));
    }
}
