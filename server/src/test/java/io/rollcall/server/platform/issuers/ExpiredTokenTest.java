package io.rollcall.server.platform.issuers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the grace period while the provider serves its keys, but issues no tokens. */
@Tag("system")
class ExpiredTokenTest {
    private static final Instance ORDERS = LocalNode.instance("ORDERS", "o-1").withLastDirtyTimestamp(1_000);
    private static final String PATH = "/eureka/apps/ORDERS";

    @AutoClose
    private final IssuerNode kube;

    private final String login;

    ExpiredTokenTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
        kube.start("grace=10m");
        login = "Bearer " + kube.token(Duration.ZERO);
        register(PATH, ORDERS).expect(204);
        kube.time.pass(IssuerNode.MINUTE);
    }

    private HttpAnswer register(String path, Instance instance) {
        return post(path, InstanceBody.of(instance).json());
    }

    private HttpAnswer post(String path, String body) {
        return RawRequest.json("POST", path, body)
                .header("Authorization", login)
                .sendTo(kube.node());
    }

    private HttpAnswer renew() {
        return kube.node().put(PATH + "/o-1", "Authorization", login);
    }

    @Test
    void the_instance_renews_until_the_grace_ends() {
        for (int minute = 0; minute < 10; minute++) {
            renew().expect(200);
            kube.time.pass(IssuerNode.MINUTE);
        }

        renew().expectProblem(401, "the token expired at");
    }

    @Test
    void a_drained_instance_registers_again_after_a_restart_and_stays_drained() {
        kube.node()
                .put(PATH + "/o-1/status?value=OUT_OF_SERVICE", "Authorization", AccessList.basic("ops"))
                .expect(200);
        kube.start("grace=10m");

        renew().expect(404);
        register(PATH, ORDERS.withLastDirtyTimestamp(2_000)).expect(204);

        renew().expect(200);
        assertThat(Objects.requireNonNull(kube.node().find("ORDERS", "o-1")).status())
                .isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void an_instance_reports_its_failure_and_its_recovery() {
        long timestamp = ORDERS.lastDirtyTimestamp();
        for (InstanceStatus status : List.of(InstanceStatus.DOWN, InstanceStatus.UP)) {
            register(PATH, ORDERS.withStatus(status).withLastDirtyTimestamp(++timestamp))
                    .expect(204);

            assertThat(Objects.requireNonNull(kube.node().find("ORDERS", "o-1")).status())
                    .isEqualTo(status);
        }
    }

    @Test
    void a_registration_keeps_the_stored_metadata_with_the_edit_of_an_operator() {
        kube.node()
                .put(PATH + "/o-1/metadata?owner=anna", "Authorization", AccessList.basic("ops"))
                .expect(200);
        Instance failed = ORDERS.withStatus(InstanceStatus.DOWN)
                .withMoreMetadata(Map.of("rollcall.weight", "9", "colour", "red"))
                .withLastDirtyTimestamp(2_000);

        register(PATH, failed).expect(204);

        var stored = Objects.requireNonNull(kube.node().find("ORDERS", "o-1"));
        assertThat(stored.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(stored.encoded().instance().metadata()).isEqualTo(Map.of("owner", "anna"));
    }

    @Test
    void a_registration_can_neither_add_nor_change_an_instance() {
        List<Instance> others = List.of(
                LocalNode.instance("ORDERS", "o-2"),
                ORDERS.withSecurePort(new Port(1, true)),
                ORDERS.withLease(new LeaseTerms(30, 3_600)));

        others.forEach(other -> register(PATH, other).expectProblem(401, "expired"));
        register(PATH + "?ephemeral=false", ORDERS).expectProblem(401, "expired");
        post(PATH, InstanceBody.of(ORDERS).json().replace("UNKNOWN", "DOWN")).expectProblem(401, "expired");
    }

    @Test
    void the_token_renews_no_other_application_and_revives_no_instance() {
        kube.node().register("CART", "c-1");
        kube.node().registry.apply(new Change.Cancel(ORDERS.key()), Caller.NODE);

        kube.node().put("/eureka/apps/CART/c-1", "Authorization", login).expect(403);
        register(PATH, ORDERS).expectProblem(401, "expired");
    }

    @Test
    void removing_the_line_ends_the_grace() throws IOException {
        kube.removeLine("pods");
        kube.time.pass(Duration.ofSeconds(2));

        renew().expect(401);
    }

    @Test
    void a_node_that_admits_anonymous_callers_treats_the_token_as_none(@TempDir Path folder) throws IOException {
        try (TestProofs proofs = new TestProofs(folder).permit("orders", "register=ORDERS");
                LocalNode node = proofs.node(
                                "access.anonymous=all", "issuers=" + proofs.issuer.entry("sso") + " grace=1h")
                        .start()) {
            node.pass(Duration.ofSeconds(1));

            node.get("/eureka/apps", "Authorization", "Bearer " + proofs.issuer.token("orders", Duration.ofMinutes(-2)))
                    .expect(200);
        }
    }
}
