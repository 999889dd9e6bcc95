package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a request of each route as each kind of caller. */
@SuppressWarnings("NullAway.Init") // set before all tests
class RouteAccessTest {
    /** Every route, with the query of its request. A new one must be listed here. HEAD is like GET. */
    private static final List<Request> REQUESTS = """
            anyone   GET /actuator/health
            anyone   GET /actuator/health/liveness
            anyone   GET /actuator/health/readiness
            anyone   GET /api/v1/login
            anyone   POST /api/v1/login
            anyone   GET /health
            anyone   GET /health/live
            anyone   GET /health/ready
            read     GET
            read     GET /api/v1/addresses
            read     GET /api/v1/applications
            read     GET /api/v1/applications/{app}
            read     GET /api/v1/applications/{app}/history
            read     GET /api/v1/applications/{app}/outage
            read     GET /api/v1/applications/{app}/peer-history
            read     GET /api/v1/verdicts
            read     GET /api/v1/verdicts/trouble
            read     GET /api/v1/applications/{app}/verdict
            read     GET /api/v1/applications/{app}/ranking
            read     GET /api/v1/cluster
            read     GET /api/v1/identity
            read     GET /api/v1/instances/{app}/{id}
            read     GET /api/v1/instances/{app}/{id}/history
            read     GET /api/v1/namespaces
            read     GET /api/v1/protection
            read     GET /api/v1/raft
            read     GET /api/v1/raft/entries
            read     GET /api/v1/version
            read     GET /api/v1/watch ?wait=1s
            read     GET /api/v1/watch/applications ?wait=1s
            read     POST /api/v1/watch/confirm ?receipt=3f2b8c1e-7a54-4d09-9c66-0e1d5b7a2f48
            read     GET /metrics
            read     GET /openapi.json
            read     GET /page.json
            read     GET /page/changes
            read     GET /page/elsewhere
            read     GET /page/findings
            read     GET /page/gone
            read     GET /page/unlisted
            read     GET /page/leases ?app=orders&id=o-1
            read     GET /page/namespaces
            read     GET /page/nodes
            read     GET /page/series
            read     GET /page/traffic ?app=orders&id=o-1
            read     GET /page/story ?app=orders&id=o-1
            login    GET /page/token
            unfit    DELETE /page/token
            read     GET /page/preview ?app=orders
            read     GET /page/entry ?app=orders&id=o-1
            read     GET /serverinfo/statusoverrides
            read     GET /{base}/apps
            read     GET /{base}/apps/delta
            read     GET /{base}/apps/{app}
            read     GET /{base}/apps/{app}/{id}
            read     GET /{base}/instances/{id}
            read     GET /{base}/status
            read     GET /{base}/{kind}/{vip}
            anyone   GET /{name}
            anyone   GET /modules/{folder}/{file}
            register PUT /{base}/apps/{app}/{id}
            register PUT /{base}/apps/{app}/{id}/metadata ?a=b
            register PUT /{base}/apps/{app}/{id}/status ?value=DOWN
            register DELETE /{base}/apps/{app}/{id}/status
            register DELETE /{base}/apps/{app}/{id}
            register POST /{base}/apps/{app}
            register PUT /api/v1/instances/{app}/{id}/override ?status=DOWN
            register DELETE /api/v1/instances/{app}/{id}/override
            register PATCH /api/v1/applications/{app}/values
            register POST /api/v1/instances/{app}/{id}/drain ?wait=1s
            read     GET /api/v1/instances
            read     GET /api/v1/hosts
            register POST /api/v1/instances/{app}/{id}/mode ?ephemeral=true
            register DELETE /api/v1/instances/{app}/{id}
            register PUT /api/v1/instances/{app}/{id}
            register PATCH /api/v1/instances/{app}/{id}
            renewals POST /api/v1/renewals
            operate  GET /api/v1/applications/{app}/callers
            operate POST /api/v1/applications/{app}/retire
            read     GET /api/v1/maintenance
            read     GET /api/v1/maintenance/on
            register POST /api/v1/maintenance/on ?app=orders
            register POST /api/v1/maintenance/off ?app=orders
            operate GET /api/v1/eviction
            operate POST /api/v1/eviction
            operate  PUT /{base}/asg/{name}/status ?value=ENABLED
            eureka   POST /{base}/peerreplication/batch
            admin    POST /api/v1/raft/members ?member=b@127.0.0.1:1
            admin    POST /api/v1/raft/leader ?name=b
            admin    POST /api/v1/raft/snapshot
            admin    POST /api/v1/raft/entries
            admin    DELETE /api/v1/raft/members/{name}
            peer     * /replication/v1/hello
            peer     * /replication/{rest}
            """.lines().map(Request::read).toList();

    private static final List<String> CALLERS =
            List.of("anonymous", "read", "own", "other", "operate", "eureka", "admin");

    private static final Map<String, String> ROLES = Map.of(
            "read",
            "read",
            "own",
            "register=CART,ORD*S",
            "other",
            "register=PAYMENT,ORDER",
            "operate",
            "operate",
            "eureka",
            "eureka",
            "admin",
            "admin");

    /** What each of the {@link #CALLERS} gets. "ok" stands for the answer of a node without access file. */
    private static final Map<String, String> ANSWERS = Map.of(
            "anyone",
            "ok ok ok ok ok ok ok",
            "read",
            "401 ok ok ok ok ok ok",
            "login",
            "401 200 200 200 200 200 200",
            // These callers have no password to exchange, or no token to revoke.
            "unfit",
            "401 400 400 400 400 400 400",
            "register",
            "401 403 ok 403 ok 403 ok",
            "renewals",
            "401 403 ok ok ok 403 ok",
            "operate",
            "401 403 403 403 ok 403 ok",
            "eureka",
            "401 403 403 403 403 ok 403",
            "admin",
            "401 403 403 403 403 403 ok",
            // These routes ask for the cluster secret instead.
            "peer",
            "ok ok ok ok ok ok ok");

    private static AccessList access;

    /** For tests that change nothing. */
    @AutoClose
    private static LocalNode shared;

    private record Request(String kind, String route, String query) {
        static Request read(String line) {
            String[] words = line.split(" +", -1);
            String route = words[1] + " " + (words.length > 2 ? words[2] : "");
            return new Request(words[0], route, words.length > 3 ? words[3] : "");
        }

        String method() {
            return route.startsWith("*") ? "POST" : route.substring(0, route.indexOf(' '));
        }

        String target() {
            String path = route.substring(route.indexOf(' ') + 1);
            return (path.isEmpty() ? "/" : path)
                            .replace("/{name}", path.equals("/{name}") ? "/page.css" : "/b")
                            .replace("{folder}/{file}", "views/login.js")
                            .replace("{base}", "eureka")
                            .replace("{kind}/{vip}", "vips/orders")
                            .replace("{app}", "orders")
                            .replace(
                                    "{host}",
                                    LocalNode.instance("ORDERS", "o-1").hostName())
                            .replace("{id}", "o-1")
                            .replace("{rest}", "v1/batch")
                    + query;
        }

        private String body() {
            if (route.endsWith("/renewals")) {
                return "{\"renewals\":[{\"app\":\"orders\",\"id\":\"o-1\"}]}";
            }
            return route.endsWith("/batch")
                    ? "{\"replicationList\":[]}"
                    : InstanceBody.of(LocalNode.instance("ORDERS", "o-1")).json();
        }

        RawRequest raw(String method, String header) {
            boolean hasBody = route.matches("POST .*(\\{app}|/batch|/renewals)|PUT /api/v1/instances/\\{app}/\\{id}");
            return RawRequest.json(method, target(), hasBody ? body() : "")
                    .header("Accept", "application/json")
                    .header(header, "true");
        }
    }

    @BeforeAll
    static void writeAccessFile(@TempDir Path folder) {
        access = new AccessList(folder);
        ROLES.forEach(access::add);
        shared = access.node();
    }

    @Test
    void an_expired_token_opens_only_the_routes_that_keep_an_instance_alive(@TempDir Path folder) throws Exception {
        try (TestProofs proofs =
                        new TestProofs(folder).permit("own", "register=*").permit("own", "admin");
                LocalNode node = proofs.node("issuers=" + proofs.issuer.entry("sso") + " grace=1h")
                        .start()) {
            node.pass(Duration.ofSeconds(1));
            node.register("ORDERS", "o-1");
            String login = "Bearer " + proofs.issuer.token("own", Duration.ofMinutes(-2));

            assertThat(REQUESTS.stream()
                            .filter(request -> !request.kind.matches("anyone|peer"))
                            .filter(request -> request.raw(request.method(), "X-None")
                                            .header("Authorization", login)
                                            .sendTo(node)
                                            .status()
                                    != 401)
                            .map(Request::route))
                    .containsExactly(
                            "PUT /{base}/apps/{app}/{id}",
                            "POST /{base}/apps/{app}",
                            "PUT /api/v1/instances/{app}/{id}",
                            "POST /api/v1/renewals");
        }
    }

    @Test
    void every_route_is_listed() {
        assertThat(REQUESTS.stream().map(Request::route))
                .containsExactlyInAnyOrderElementsOf(shared.routeLabels().stream()
                        .filter(label -> !label.startsWith("HEAD"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_caller_may_do_what_its_role_allows(boolean withLane) {
        try (LocalNode secured = LocalNode.of(access.settings(), withLane);
                LocalNode open = LocalNode.of(Map.of(), withLane).trustingEurekaServers()) {
            for (Request request : REQUESTS) {
                assertAnswers(secured, open, request, request.method(), "X-None", request.kind);
                if (request.method().equals("GET")) {
                    assertAnswers(secured, open, request, "HEAD", "X-None", request.kind);
                }
            }
            assertThat(secured.plainRenewals()).isEqualTo(open.plainRenewals());
            assertThat(secured.plainRenewals() > 0).isEqualTo(withLane);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"X-Replication", "x-netflix-discovery-replication"})
    void a_replicated_change_needs_the_role_of_a_eureka_server(String header) {
        try (LocalNode secured = access.node();
                LocalNode open = new LocalNode().trustingEurekaServers()) {
            for (Request request : REQUESTS) {
                boolean isReplicated = request.kind.equals("register") && request.route.contains("{base}");
                String kind = isReplicated ? "eureka" : request.kind;
                assertAnswers(secured, open, request, request.method(), header, kind);
            }
        }
    }

    /** Each caller is also an operator of another namespace, which must not affect any answer. */
    @Tag("system")
    @ParameterizedTest
    @EnumSource
    void each_kind_of_proof_has_the_rights_of_a_password(TestProofs.Kind proof, @TempDir Path folder) throws Exception {
        try (TestProofs proofs = new TestProofs(folder)) {
            ROLES.forEach((name, role) -> proofs.permit(name, role).permit(name, "operate@elsewhere"));
            try (LocalNode secured = proofs.node().start();
                    LocalNode open = new LocalNode().trustingEurekaServers()) {
                Map<String, Function<RawRequest, HttpAnswer>> clients = new HashMap<>();
                for (String name : ROLES.keySet()) {
                    clients.put(name, proofs.client(secured, proof, name));
                }
                for (Request request : REQUESTS) {
                    if (proof == TestProofs.Kind.SIGN_IN && request.kind.equals("unfit")) {
                        continue; // It would log the callers out.
                    }
                    String kind = request.kind.equals("login") ? "unfit" : request.kind;
                    assertAnswers(secured, open, request.raw(request.method(), "X-None"), kind, clients);
                }
                assertThat(secured.plainRenewals()).isPositive().isEqualTo(open.plainRenewals());
            }
        }
    }

    private static void assertAnswers(
            LocalNode secured, LocalNode open, Request request, String method, String header, String kind) {
        Map<String, Function<RawRequest, HttpAnswer>> clients = new HashMap<>();
        for (String name : ROLES.keySet()) {
            clients.put(
                    name,
                    raw -> raw.header("Authorization", AccessList.basic(name)).sendTo(secured));
        }
        assertAnswers(secured, open, request.raw(method, header), kind, clients);
    }

    private static void assertAnswers(
            LocalNode secured,
            LocalNode open,
            RawRequest request,
            String kind,
            Map<String, Function<RawRequest, HttpAnswer>> clients) {
        String[] answers = ANSWERS.getOrDefault(kind, "").split(" ", -1);
        boolean isRead = request.toString().matches("(?s)(GET|HEAD) .*");
        int ok = 0;
        for (int i = 0; i < CALLERS.size(); i++) {
            String caller = CALLERS.get(i);
            if (i == 0 || !isRead) {
                secured.register("ORDERS", "o-1");
                open.register("ORDERS", "o-1");
            }
            boolean isAllowed = answers[i].equals("ok");
            // Both nodes get each allowed change. A read changes nothing, so one answer serves for all callers.
            if (isAllowed && (ok == 0 || !isRead)) {
                ok = request.sendTo(open).status();
            }
            long renewals = secured.renewals();
            assertThat(clients.getOrDefault(caller, raw -> raw.sendTo(secured))
                            .apply(request)
                            .status())
                    .as("%s as %s", request, caller)
                    .isEqualTo(isAllowed ? ok : Integer.parseInt(answers[i]));
            if (!isAllowed) {
                assertThat(secured.renewals()).isEqualTo(renewals);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET,     /nothing/here,          401, 404",
        "GET,     /eureka/apps/a/b/c,     401, 404",
        "PATCH,   /eureka/apps,           401, 405",
        "OPTIONS, /eureka/apps/ORDERS,    401, 200",
        "GET,     /eureka/%61pps,         401, 404",
        "GET,     /health/other,          401, 404",
        "PUT,     /v2/apps/ORDERS/o-1,    401, 404",
        "PUT,     //eureka//apps/ORDERS/x,401, 404",
        "PUT,     /eureka/apps/%4FRDERS/x,401, 404",
        "PUT,     /eureka/apps/CARD/x,    401, 403",
        "PUT,     /eureka/apps/%43ARD/x/, 401, 403",
        "PUT,     /eureka/apps/%2FORDERS/x, 401, 403",
    })
    void unusual_paths_are_checked_too(String method, String path, int anonymous, int own) {
        shared.send(method, path, "").expect(anonymous);
        shared.send(method, path, "", "Authorization", AccessList.basic("own")).expect(own);
    }
}
