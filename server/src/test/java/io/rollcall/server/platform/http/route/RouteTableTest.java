package io.rollcall.server.platform.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.jersey.JerseyHandler;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.jersey.server.ExtendedUriInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how routes are declared and found. */
class RouteTableTest {
    private static RouteTable table(Object... endpoints) {
        return new RouteReader(
                        Config.of(Map.of()),
                        (request, response, body) -> null,
                        List.of(endpoints),
                        true,
                        new RequestTimes())
                .table();
    }

    /** Resources as a new route might be written. */
    @Path("planted")
    public static final class Undeclared {
        @GET
        public String forgotten() {
            return "";
        }
    }

    @Path("planted")
    public static final class WithoutMethod {
        @Path("{id}")
        public String part() {
            return "";
        }
    }

    @Path("planted/{id:[0-9]+}")
    public static final class WithPattern {
        @GET
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String numbered() {
            return "";
        }
    }

    @Path("planted")
    public static final class WithUnknownFastPath {
        @GET
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, fastPath = Fast.class)
        public String fast() {
            return "";
        }
    }

    private static final class Fast implements FastPath {
        @Override
        public Reply.@Nullable Whole answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return null;
        }
    }

    @Test
    void a_route_without_a_declaration_fails_the_start() {
        assertThatThrownBy(() -> new LocalNode(later -> List.of(new Undeclared())))
                .hasMessageStartingWith("Undeclared.forgotten has no @RoutePolicy");
    }

    @Test
    void a_wrong_declaration_fails_the_start() {
        assertThatThrownBy(() -> table(new WithoutMethod())).hasMessageContaining("WithoutMethod.part has a @Path");
        assertThatThrownBy(() -> table(new WithPattern())).hasMessageContaining("unsupported variable: {id:[0-9]+}");
        assertThatThrownBy(() -> table(new WithUnknownFastPath()))
                .hasMessageContaining("WithUnknownFastPath.fast names Fast");
        assertThatThrownBy(() -> table(new Numbers(), new Numbers())).hasMessageContaining("are the same route");
        assertThat(table(new WithUnknownFastPath(), new Fast()).routes()).hasSize(2);
    }

    @Path("{base:a/b|c}/numbers")
    public static final class Numbers {
        @GET
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String all() {
            return "";
        }

        @GET
        @Path("last")
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String last() {
            return "";
        }

        @GET
        @Path("{number}")
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String one() {
            return "";
        }

        @DELETE
        @Path("{number}")
        @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES)
        public String delete() {
            return "";
        }

        @GET
        @Path("{number}/{digit}")
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
        public String digit() {
            return "";
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET,     /a/b/numbers,        GET /{base}/numbers",
        "GET,     /c/numbers/,         GET /{base}/numbers",
        "HEAD,    /c/numbers,          HEAD /{base}/numbers",
        "GET,     /c/numbers/last,     GET /{base}/numbers/last",
        "GET,     /c/numbers/last/,    GET /{base}/numbers/last",
        "GET,     /c/numbers/lasting,  GET /{base}/numbers/{number}",
        "DELETE,  /c/numbers/last,     DELETE /{base}/numbers/{number}",
        "GET,     /c/numbers/last/1,   GET /{base}/numbers/{number}/{digit}",
        "GET,     /c/numbers/%2F,      GET /{base}/numbers/{number}",
        "GET,     /c/numbers//,        unmatched",
        "GET,     /c/numbers//1,       unmatched",
        "GET,     /c/numbers/1/2/3,    unmatched",
        "GET,     /c/number,           unmatched",
        "GET,     /a/numbers,          unmatched",
        "GET,     /,                   unmatched",
        "GET,     *,                   unmatched",
        "GET,     xc/numbers,          unmatched",
        "POST,    /c/numbers,          unmatched",
    })
    void a_request_leads_to_the_route_of_its_path_and_method(String method, String path, String route) {
        HttpRequestPacket request = HttpRequestPacket.builder()
                .method(Method.valueOf(method))
                .uri(path)
                .protocol("HTTP/1.1")
                .build();
        assertThat(table(new Numbers()).of(request)).hasToString(route);
    }

    /** Names the method that Jersey has chosen, and does not call it. */
    private static final class Choice implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            ExtendedUriInfo uri = (ExtendedUriInfo) request.getUriInfo();
            request.abortWith(Response.status(299)
                    .header(
                            "Chosen",
                            uri.getMatchedResourceMethod()
                                    .getInvocable()
                                    .getHandlingMethod()
                                    .getName())
                    .build());
        }
    }

    /** Jersey matches the path again, after the table. */
    @Test
    void jersey_finds_a_method_for_each_route_of_the_table() {
        Set<String> reached = new TreeSet<>();
        Feature choice = context -> Feature.Part.of(List.of(new Choice()));
        try (LocalNode node = LocalNode.with()
                .tuning(LocalNode.PATIENT.withFastLane(false))
                .feature(choice)
                .start()) {
            for (Route route : node.routes()) {
                if (route.handler() instanceof JerseyHandler && !route.label().startsWith("HEAD")) {
                    String[] label = route.label().split(" ", -1);
                    String path = label[1].replace("{base}", "eureka")
                            .replace("{kind}", "vips")
                            .replace("{folder}", "views")
                            .replace("/{name}", "/page.css")
                            .replaceAll("\\{\\w+}", "x");
                    var answer = node.send(label[0], path, new byte[0]);
                    assertThat(answer.status()).as(route.label()).isEqualTo(299);
                    reached.add(route.label());
                }
            }
        }
        assertThat(reached).hasSizeGreaterThan(30);
    }

    /** If this list grows, a test must compare the new answers with those of the resource, as the named tests do. */
    @Test
    void the_answers_of_each_fast_path_are_compared_with_the_resource() {
        try (LocalNode node = new LocalNode();
                LocalNode without = LocalNode.withoutLane()) {
            assertThat(node.routes().stream()
                            .filter(route -> route.fastPath() != null)
                            .map(Route::label))
                    .containsExactlyInAnyOrder(
                            "PUT /{base}/apps/{app}/{id}", // PlainRenewalsTest
                            "DELETE /{base}/apps/{app}/{id}", // PlainCancelsTest
                            "POST /{base}/apps/{app}", // PlainRegistrationsTest
                            "GET /{base}/apps/{app}", // KeptAnswersTest
                            "GET /{base}/apps", // KeptAnswersTest
                            "GET /{base}/apps/delta"); // KeptAnswersTest
            assertThat(without.routes()).allMatch(route -> route.fastPath() == null);
        }
    }

    @Test
    void unusual_spellings_are_corrected_in_front_of_the_first_name() {
        try (LocalNode node = new LocalNode()) {
            assertThat(node.get("//eureka/%20apps//").status()).isEqualTo(404);
            assertThat(node.get("//api//v1/%20version").status()).isEqualTo(200);
        }
    }
}
