package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.random.Repetitions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that several lines with conditions permit an action if and only if one of them permits it alone. */
@Tag("system")
class LinesAddUpTest {
    private static final List<String> APPS = List.of("ORDERS", "CART", "PAY");
    private static final List<Namespace> NAMESPACES =
            Stream.of("public", "shop", "shop-eu", "bank").map(Namespace::new).toList();

    private final VipRules vips = new VipRules(
            false,
            new Credentials(
                    AccessFile.EMPTY,
                    new ManualLoop(),
                    new LoginTokens(Config.of(Map.of()), () -> Instant.EPOCH, new SplittableRandom(1)),
                    new ProofLogins(
                            AccessFile.EMPTY, null, () -> Instant.EPOCH, new ManualLoop(), new HeapBudget(64 << 20))),
            app -> false);

    private static String any(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String line(SplittableRandom random) {
        String where = any(random, "", "@shop", "@shop*", "@bank,public", "@*", "@{ns}", "@{ns}-eu");
        String register = "register" + where + "=" + any(random, "ORDERS", "CART,PAY", "*R*", "*", "{app}");
        String role = any(
                random,
                "read" + where,
                register,
                register,
                register,
                "operate" + where,
                any(random, "eureka", "admin"));
        return "line " + role + " " + any(random, "sso", "sso", "sso", "other") + ":groups={ns}/{app}";
    }

    private Set<String> permitted(List<String> lines, Proof proof, ProofStanding.Valid standing) {
        return new ProofRules(AccessFile.parse(Path.of("access"), lines))
                .identity(proof, standing)
                .map(this::permitted)
                .orElse(Set.of());
    }

    private Set<String> permitted(Identity caller) {
        Map<String, Boolean> actions = new TreeMap<>();
        actions.put("read all", caller.mayReadAll());
        actions.put("operate the node", caller.operatesWholeNode());
        for (Namespace namespace : NAMESPACES) {
            for (Role role : Role.values()) {
                actions.put(role + " in " + namespace, caller.refusal(role, namespace) == null);
            }
            for (String app : APPS) {
                StoredName name = StoredName.of(namespace, app);
                for (String vip : APPS) {
                    for (String secure : APPS) {
                        actions.put(
                                name + " as " + vip + " and " + secure,
                                caller.refusalToChange(name) == null
                                        && vips.check(
                                                        caller,
                                                        Instance.of(
                                                                        name.text(),
                                                                        "i",
                                                                        "h",
                                                                        "10.0.0.1",
                                                                        new Port(80, true))
                                                                .withVips(new Vips(vip, secure)),
                                                        () -> false)
                                                .refused()
                                                .isEmpty());
                    }
                }
            }
        }
        actions.values().removeIf(isPermitted -> !isPermitted);
        return actions.keySet();
    }

    @ParameterizedTest
    @EnumSource
    void several_lines_permit_all_that_one_permits_and_nothing_else(ProofStanding.Valid standing) {
        for (long seed : Repetitions.seeds(200)) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> lines = Stream.generate(() -> line(random))
                    .limit(random.nextInt(2, 5))
                    .toList();
            List<String> groups = Stream.generate(
                            () -> any(random, "shop", "bank", "public", "*") + "/" + any(random, "orders", "cart"))
                    .limit(2)
                    .toList();
            Proof proof = new Proof("sso", "alice", Map.of("groups", groups), Instant.MAX);

            Set<String> alone = new TreeSet<>();
            lines.forEach(line -> alone.addAll(permitted(List.of(line), proof, standing)));

            assertThat(permitted(lines, proof, standing))
                    .as("seed %d: %s for %s", seed, lines, groups)
                    .isEqualTo(alone);
        }
    }
}
