package io.rollcall.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.history.InstanceEvent;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermissionsTest {

    private static final Namespace DEV = new Namespace("dev");

    @TempDir
    Path folder = Path.of(".");

    private LocalNode node() {
        return LocalNode.of(
                new AccessList(folder)
                        .add("old", "register=*")
                        .add("team", "register@dev,team-*=ORDERS")
                        .add("lead", "operate@dev")
                        .add("ops", "operate")
                        .add("viewer", "read@*")
                        .settings(),
                true);
    }

    private static HttpAnswer send(LocalNode node, String name, String method, String path) {
        String body = method.equals("POST")
                ? InstanceBody.of(LocalNode.instance("ORDERS", "o-1")).json()
                : "";
        return node.send(
                method,
                path,
                body,
                "Content-Type",
                "application/json",
                "Accept",
                "application/json",
                "Authorization",
                AccessList.basic(name));
    }

    private static Caller caller(@Nullable String role) {
        return Caller.client(
                "Test", role == null ? null : Identity.parse("someone", role), InetAddress.getLoopbackAddress());
    }

    @ParameterizedTest
    @CsvSource({
        "read, true, false",
        "register=A@B, true, false",
        "eureka, true, false",
        "operate, true, true",
        "admin, true, true",
        "read@d*, false, true",
        "'register@dev,public=A@B', true, true",
        "operate@test, false, false"
    })
    void a_role_applies_in_the_namespaces_that_it_names_and_released_roles_keep_their_rights(
            String role, boolean inPublic, boolean inDev) {
        Identity identity = Identity.parse("someone", role);

        assertThat(identity.mayRead(Namespace.PUBLIC)).isEqualTo(inPublic);
        assertThat(identity.mayRead(DEV)).isEqualTo(inDev);
        assertThat(identity.roleText()).isEqualTo(role);
    }

    @ParameterizedTest
    @CsvSource({"admin@dev, can be limited", "eureka@dev, can be limited", "read@, not a list", "read@a.b, not a list"})
    void a_wrong_limit_is_refused(String role, String why) {
        assertThatThrownBy(() -> Identity.parse("someone", role)).hasMessageContaining(why);
    }

    @Test
    void requests_outside_the_namespaces_of_an_identity_get_403() {
        try (LocalNode node = node()) {
            for (String route : List.of(
                    "POST /eureka/apps/ORDERS",
                    "GET /eureka/apps",
                    "GET /api/v1/watch",
                    "PUT /eureka/apps/ORDERS/o-1")) {
                String method = route.split(" ", -1)[0];
                String path = route.split(" ", -1)[1];
                for (String name : List.of("team", "ops")) {
                    assertThat(send(node, name, method, "/ns/team-a" + path).isGood())
                            .as(route)
                            .isTrue();
                }
                send(node, "team", method, path).expectProblem(403, "no rights in the namespace public", "dev,team-*");
                send(node, "old", method, "/ns/team-a" + path).expectProblem(403, "only in public");
            }
            send(node, "lead", "POST", "/api/v1/eviction").expect(403);
            send(node, "lead", "POST", "/ns/dev/api/v1/eviction").expect(200);
            send(node, "team", "GET", "/ns/dev/metrics").expect(403);
            assertThat(send(node, "team", "GET", "/api/v1/namespaces").json().findValuesAsText("name"))
                    .containsExactly("team-a");
            assertThat(send(node, "old", "GET", "/api/v1/namespaces").json().findValuesAsText("name"))
                    .containsExactly("public");

            send(node, "old", "GET", "/api/v1/raft/entries").expect(200);
            send(node, "team", "POST", "/ns/dev/eureka/apps/ORDERS?ephemeral=false")
                    .expect(204);
            assertThat(send(node, "old", "GET", "/api/v1/raft/entries")
                            .expectProblem(403, "all namespaces")
                            .text())
                    .doesNotContain("dev");
            send(node, "ops", "GET", "/api/v1/raft/entries").expect(200);
        }
    }

    @Test
    void the_plots_are_only_for_callers_who_may_read_all_that_they_add_up() {
        try (LocalNode node = node()) {
            node.pass(Duration.ofSeconds(10));
            send(node, "old", "GET", "/page/series").expect(200);
            send(node, "lead", "GET", "/ns/dev/page/series").expectProblem(403, "all namespaces", "read@*");

            node.cancel(node.register("DEV/JOB", "between-two-samples"));
            node.pass(Duration.ofSeconds(10));

            send(node, "old", "GET", "/page/series").expectProblem(403, "all namespaces");
            send(node, "ops", "GET", "/page/series").expect(200);
            send(node, "viewer", "GET", "/ns/dev/page/series").expect(200);
        }
    }

    @Test
    void the_registry_checks_every_change_and_renewal_without_http() {
        try (LocalNode node = node()) {
            Instance instance = DEV.stored(LocalNode.instance("ORDERS", "o-1"));
            InstanceKey key = node.register(instance);
            LiveInstance before = node.stored(key);
            List<Change> changes = List.of(
                    new Change.Register(instance.withStatus(InstanceStatus.DOWN), null),
                    new Change.Cancel(key),
                    new Change.Disconnect(key, instance.lastDirtyTimestamp()),
                    new Change.SetOverride(key, InstanceStatus.DOWN, null, Precondition.NONE),
                    new Change.ClearOverride(key, null, Precondition.NONE),
                    new Change.SetStatus(key, InstanceStatus.DOWN, OptionalLong.empty()),
                    new Change.ClearStatus(key, InstanceStatus.UP, OptionalLong.empty()),
                    new Change.PutMetadata(key, Map.of("a", "b")),
                    new Change.SetMode(key, Mode.PERSISTENT),
                    new Change.Restore(instance, null, Precondition.NONE));

            for (Caller caller :
                    List.of(caller(null), caller("read@dev"), caller("register=*"), caller("register@dev=CART"))) {
                changes.forEach(change -> assertForbidden(node.registry.apply(change, caller)));
                assertForbidden(node.registry.renew(key, OptionalLong.empty(), null, caller));
            }
            assertForbidden(
                    node.registry.apply(new Change.Restore(instance, null, Precondition.NONE), caller("operate")));

            assertThat(node.stored(key)).isSameAs(before);
            assertThat(node.registry.permissions().refusalToRead(caller(null), DEV))
                    .isPresent();
            assertThat(node.registry.permissions().refusalToRead(caller("read@dev"), DEV))
                    .isEmpty();
        }
    }

    private static void assertForbidden(Outcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Outcome.Reason.FORBIDDEN));
    }

    @Test
    void a_conditional_cancel_leaves_a_newer_registration_and_the_history_names_the_caller() {
        try (LocalNode node = node()) {
            InstanceKey key = node.register(LocalNode.instance("ORDERS", "o-1").withLastDirtyTimestamp(2));
            Caller caller = caller("register=ORDERS");

            Outcome outdated =
                    node.registry.apply(new Change.Cancel(key, Mode.EPHEMERAL, new Precondition.Registered(1)), caller);
            assertThat(outdated.isSuccess()).isFalse();
            assertThat(node.registry.registered(key)).isNotNull();

            Outcome current =
                    node.registry.apply(new Change.Cancel(key, Mode.EPHEMERAL, new Precondition.Registered(2)), caller);
            assertThat(current.isSuccess()).isTrue();
            assertThat(node.registry.history().of(key))
                    .extracting(InstanceEvent::by)
                    .containsExactly("", "someone at 127.0.0.1 over Test");
        }
    }
}
