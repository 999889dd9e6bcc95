package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.notFound;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.MappingBuilder;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests import and diff with a Nacos server whose answers have the form of Nacos 2 and 3. */
class NacosImportTest {
    private static final String CATALOG = "/nacos/v1/ns/catalog/services";
    private static final String WEB =
            "{'ip':'10.0.0.1','port':80,'weight':2.0,'clusterName':'DEFAULT','metadata':{'v':'7'}}";
    private static final String DATABASE = "{'ip':'10.0.0.2','port':5432,'ephemeral':false,'clusterName':'east'}";

    @AutoClose
    private static final ListingServer server = new ListingServer();

    private static final WireMockServer nacos = server.mock;

    @BeforeEach
    void forget() {
        nacos.resetAll();
        nacos.stubFor(any(anyUrl()).atPriority(9).willReturn(notFound()));
    }

    private static String url() {
        return server.url("/nacos");
    }

    private static void answers(String path, String json, String... query) {
        MappingBuilder request = get(urlPathEqualTo(path));
        for (int i = 0; i < query.length; i += 2) {
            request.withQueryParam(query[i], equalTo(query[i + 1]));
        }
        nacos.stubFor(request.willReturn(okJson(json.replace('\'', '"'))));
    }

    private static void hosts(String service, String... hosts) {
        answers("/nacos/v1/ns/instance/list", "{'hosts':[" + String.join(",", hosts) + "]}", "serviceName", service);
    }

    private static void hasShop(String... hosts) {
        answers(CATALOG, "{'count':1,'serviceList':[{'name':'Shop','groupName':'DEFAULT_GROUP'}]}");
        hosts("DEFAULT_GROUP@@Shop", hosts);
    }

    private static CommandRun dryRun(String url, String... more) {
        return CommandRun.of(List.of("import", "--dry-run", "--from", url), more);
    }

    @Test
    void all_pages_and_groups_are_imported_in_their_mode_and_then_compare_as_equal() {
        answers(CATALOG, "{'count':2,'serviceList':[{'name':'Shop','groupName':'DEFAULT_GROUP'}]}", "pageNo", "1");
        answers(CATALOG, "{'count':2,'serviceList':[{'name':'db','groupName':'PAY'}]}", "pageNo", "2");
        hosts("DEFAULT_GROUP@@Shop", WEB);
        hosts("PAY@@db", DATABASE);
        try (LocalNode node = new LocalNode()) {
            CommandRun before = CommandRun.of("diff", url(), node.url());
            CommandRun run = CommandRun.of("import", "--from", url(), "--to", node.url());
            CommandRun again = CommandRun.of("import", "--from", url(), "--to", node.url());
            CommandRun after = CommandRun.of("diff", url(), node.url());

            assertThat(before.out()).contains("SHOP/10.0.0.1:80: only at the first (UP)");
            assertThat(run.out() + run.err())
                    .contains("2 instances came over", "Nacos lists no disabled instance")
                    .contains(
                            "Each ephemeral one lives for one lease now, 90 s, unless its client comes to this registry.");
            assertThat(CommandRun.at(node, "get", "shop", "10.0.0.1:80").out())
                    .contains("v=7", "nacos.weight=2.0", "expires in");
            assertThat(CommandRun.at(node, "ls", "PAY@@db").out()).containsPattern("10.0.0.2:5432:east .* persistent");
            assertThat(again.out()).contains("0 instances came over, 2 were there alike");
            assertThat(after.code()).as(after.out()).isZero();
        }
    }

    @Test
    void an_address_that_a_eureka_client_has_registered_is_the_same_instance() {
        hasShop(WEB);
        try (LocalNode node = new LocalNode()) {
            node.register(Instance.of("SHOP", "shop-1", "shop.example", "10.0.0.1", new Port(80, true))
                    .withMetadata(Map.of("v", "8", "nacos.weight", "2")));

            assertThat(CommandRun.of("import", "--from", url(), "--to", node.url())
                            .out())
                    .contains(
                            "left: SHOP/10.0.0.1:80: one is there that differs in [metadata.v]",
                            "0 instances came over");
            assertThat(CommandRun.of("diff", url(), node.url()).out())
                    .contains("SHOP/10.0.0.1:80: metadata.v: 7 at the first, 8 at the second", "1 difference in");
        }
    }

    @Test
    void nacos_3_lists_its_groups_at_another_route() {
        nacos.stubFor(get(urlPathEqualTo(CATALOG)).willReturn(status(410)));
        answers(
                "/nacos/v3/admin/ns/service/list",
                "{'data':{'totalCount':1,'pageItems':[{'name':'db','groupName':'PAY'}]}}");
        hosts("PAY@@db", DATABASE);

        assertThat(dryRun(url()).out()).contains("PAY@@DB/10.0.0.2:5432:east  UP  10.0.0.2:5432  persistent");
    }

    @Test
    void without_a_catalog_the_default_group_is_read_with_a_note_or_the_named_groups() {
        answers("/nacos/v1/ns/service/list", "{'count':1,'doms':['Shop']}", "groupName", "DEFAULT_GROUP");
        // A service has left since the server counted, and each page is the same.
        answers("/nacos/v1/ns/service/list", "{'count':2,'doms':['db']}", "groupName", "PAY");
        hosts("DEFAULT_GROUP@@Shop", WEB);
        hosts("PAY@@db", DATABASE);

        CommandRun plain = dryRun(url());
        CommandRun named = dryRun(url(), "--group", "DEFAULT_GROUP,PAY");

        assertThat(plain.out()).contains("1 instance would come over");
        assertThat(plain.err()).hasLineCount(2).contains("only DEFAULT_GROUP is read", "--group");
        assertThat(named.out()).contains("2 instances would come over");
        assertThat(named.err()).hasLineCount(1).contains("Nacos lists no disabled instance");
    }

    @Test
    void each_request_has_the_token_and_the_namespace_in_its_spelling_and_only_the_login_has_the_password() {
        nacos.stubFor(post("/nacos/v1/auth/users/login")
                .withRequestBody(equalTo("password=a%3Ab%26c&username=ops"))
                .willReturn(okJson("{\"accessToken\":\"T\"}")));
        hasShop(WEB);

        CommandRun run = dryRun(url().replace("//", "//ops:a:b%26c@"), "--namespace", "Dev-1");

        assertThat(run.out()).contains("1 instance would come over");
        assertThat(nacos.findAll(getRequestedFor(anyUrl()))).hasSize(2).allSatisfy(request -> {
            assertThat(request.getUrl()).contains("accessToken=T", "namespaceId=Dev-1");
            assertThat(request.containsHeader("Authorization")).isFalse();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "'',          403, needs credentials",
        "ops:secret@, 403, does not accept this name and password",
        "ops:secret@, 500, as Nacos 3 does for a wrong password",
        "'',          404, is no Nacos server",
        "'',          410, has turned its HTTP API v1 off",
        "'',          500, its log says why",
        "'',          200, is not that of a Nacos server"
    })
    void a_server_that_cannot_be_read_ends_the_command_with_one_line(String user, int status, String message) {
        nacos.stubFor(any(anyUrl()).willReturn(status(status).withBody("<html>")));

        CommandRun run = dryRun(url().replace("//", "//" + user)).expect(2);

        assertThat(run.err()).hasLineCount(1).contains(message).doesNotContain("secret");
    }

    @Test
    void an_instance_that_cannot_be_imported_or_would_stay_down_is_named() {
        hasShop(WEB, "{'ip':'10.0.0.3','port':70000}", "{'ip':'10.0.0.4','port':1,'ephemeral':false,'healthy':false}");

        CommandRun run = dryRun(url()).expect(1);

        assertThat(run.out())
                .contains(
                        "cannot be read: DEFAULT_GROUP@@Shop/10.0.0.3:70000: port 70000 is out of range",
                        "odd: SHOP/10.0.0.4:1: it is a persistent entry that is down",
                        "2 instances would come over");
    }

    @Test
    void nacos_is_no_target_and_other_registries_have_no_groups() {
        assertThat(dryRun(url(), "--to", url()).err()).contains("does not write to a Nacos server");
        assertThat(dryRun(server.url(""), "--group", "PAY").err()).contains("--group goes with a Nacos server only");
        assertThat(nacos.getAllServeEvents()).isEmpty();
    }

    @Test
    void an_import_skips_the_ephemeral_instances_that_the_target_borrows() {
        answers(
                CATALOG,
                "{'count':2,'serviceList':[{'name':'Shop','groupName':'DEFAULT_GROUP'},{'name':'db','groupName':'PAY'}]}");
        hosts("DEFAULT_GROUP@@Shop", WEB);
        hosts("PAY@@db", DATABASE);
        try (LocalNode node = new LocalNode("remotes=old=" + url(), "fallback=public=old")) {
            Eventually.until(() ->
                    node.json("/ns/old/eureka/apps").findValues("instanceId").size() == 2);
            hosts("DEFAULT_GROUP@@Shop", WEB, "{'ip':'10.0.0.9','port':80}");

            CommandRun run =
                    CommandRun.of("import", "--from", url(), "--to", node.url()).expect(0);

            assertThat(run.out()).contains("left: SHOP/10.0.0.9:80: the target gets its application", "2 were left");
            assertThat(node.json("/eureka/apps?own=true").findValuesAsText("instanceId"))
                    .containsExactly("10.0.0.2:5432:east");
        }
    }

    @Test
    void an_application_that_the_target_borrows_from_elsewhere_is_imported() {
        hasShop(WEB);
        try (LocalNode node = new LocalNode("fallback=public=dev")) {
            node.register(Backends.in("dev", Backends.at("SHOP", "other", "10.0.0.7", 80)));

            assertThat(dryRun(url(), "--to", node.url()).out()).contains("1 instance would come over");
        }
    }

    @Test
    void each_registry_gets_the_login_of_its_own_file(@TempDir Path folder) throws IOException {
        AccessList access = new AccessList(folder).add("ops", "admin");
        String own =
                "--credentials-file=" + Files.writeString(folder.resolve("own"), "ops:" + AccessList.secret("ops"));
        Path other = Files.writeString(folder.resolve("other"), "nacos:secret");
        nacos.stubFor(post("/nacos/v1/auth/users/login").willReturn(okJson("{\"accessToken\":\"T\"}")));
        hasShop(WEB);
        try (LocalNode node = new LocalNode("access.file=" + access.path())) {
            for (List<String> command : List.of(
                    List.of("import", "--from", url(), "--to", node.url(), "--from-credentials-file=" + other),
                    List.of("diff", url(), node.url(), "--first-credentials-file=" + other),
                    List.of("export", "--from", node.url(), "--to", url(), "--to-credentials-file=" + other))) {
                nacos.resetRequests();

                CommandRun.of(command, own).expect(0);

                assertThat(nacos.findAll(postRequestedFor(anyUrl())))
                        .extracting(request -> request.getBodyAsString())
                        .containsOnly("password=secret&username=nacos");
            }
        }
    }
}
