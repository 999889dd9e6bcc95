package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a Nacos server in memory, which has 40 services outside the default group. */
class NacosReadingTest {
    private static final int SERVICES = 40;

    private final ServerReader reader = new NacosReader(
            new ServerReader.Source(
                    URI.create("http://127.0.0.1/nacos/"), Optional.of("ops:secret"), "public", List.of()),
            this::start);

    private int logins;
    private int requestsPerToken = 1_000;
    private int requestsUntilExpiry;
    private boolean checksClients = true;
    private int firstInCatalog = 1;
    private int emptyService;
    private int lists;
    private int open;
    private int mostOpen;

    private Supplier<ServerReader.Answer> start(OutgoingRequest request) {
        mostOpen = Math.max(mostOpen, ++open);
        ServerReader.Answer answer = answer(request.uri());
        return () -> {
            open--;
            return answer;
        };
    }

    private ServerReader.Answer answer(URI url) {
        if (url.getPath().endsWith("/login")) {
            logins++;
            requestsUntilExpiry = requestsPerToken;
            return ok("{'accessToken':'T'}");
        }
        boolean isForClients = url.getPath().matches(".*/v1/ns/(service|instance)/list");
        if (requestsUntilExpiry-- <= 0 && (checksClients || !isForClients)) {
            return new ServerReader.Answer(403, new byte[0]);
        }
        if (url.getPath().endsWith("/catalog/services")) {
            assertThat(url.getQuery()).contains("pageSize=1000000");
            return ok(IntStream.rangeClosed(firstInCatalog, SERVICES)
                    .mapToObj(number -> "{'groupName':'PAY','name':'" + number + "'}")
                    .collect(Collectors.joining(",", "{'count':" + SERVICES + ",'serviceList':[", "]}")));
        }
        if (url.getPath().endsWith("/service/list")) {
            return ok("{'count':0,'doms':[]}");
        }
        lists++;
        if (url.getQuery().endsWith("@@" + emptyService)) {
            return ok("{'hosts':[]}");
        }
        return ok("{'hosts':[{'ip':'10.0.0.1','port':" + url.getQuery().replaceFirst(".*@@", "") + "}]}");
    }

    private static ServerReader.Answer ok(String json) {
        return new ServerReader.Answer(200, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void sixteen_services_are_asked_at_once_and_each_gets_its_own_answer() {
        assertThat(reader.read().applications())
                .hasSize(SERVICES)
                .allSatisfy(application -> assertThat(application.name())
                        .isEqualTo("PAY@@"
                                + application
                                        .instances()
                                        .get(0)
                                        .instance()
                                        .port()
                                        .number()));
        assertThat(mostOpen).isEqualTo(16);
    }

    @Test
    void a_service_that_the_catalog_omits_stays_until_its_own_list_is_empty() {
        reader.read();
        firstInCatalog = 2;
        assertThat(reader.read().applications()).hasSize(SERVICES);

        emptyService = 1;
        assertThat(reader.read().applications()).hasSize(SERVICES - 1);

        lists = 0;
        reader.read();
        assertThat(lists).isEqualTo(SERVICES - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30})
    void a_token_that_expires_is_replaced_within_the_reading(int requests) {
        reader.read();
        requestsUntilExpiry = requests;

        assertThat(reader.read().applications()).hasSize(SERVICES);
        assertThat(logins).isEqualTo(2);
    }

    @Test
    void a_token_that_only_the_list_of_groups_needs_is_replaced_too() {
        checksClients = false;
        reader.read();
        requestsUntilExpiry = 0;

        assertThat(reader.read().applications()).hasSize(SERVICES);
        assertThat(logins).isEqualTo(2);
    }

    @Test
    void a_user_who_loses_the_right_to_list_groups_gets_the_default_group_after_one_more_login() {
        checksClients = false;
        reader.read();
        requestsUntilExpiry = 0;
        requestsPerToken = 0;

        assertThat(reader.read().onlyDefaultGroup()).isTrue();
        assertThat(reader.read().onlyDefaultGroup()).isTrue();
        assertThat(logins).isEqualTo(2);
    }

    @Test
    void a_user_without_rights_is_refused_after_one_more_login() {
        requestsPerToken = 0;

        assertThatThrownBy(reader::read).hasMessageContaining("may not read");
        assertThat(logins).isEqualTo(2);
    }

    @Test
    void bodies_that_arrive_together_share_their_limit() throws IOException {
        AtomicLong total = new AtomicLong();
        CountedBody first = new CountedBody(new ByteArrayInputStream(new byte[60]), total, 100);
        CountedBody second = new CountedBody(new ByteArrayInputStream(new byte[41]), total, 100);

        assertThat(first.read()).hasSize(60);
        assertThatThrownBy(second::read).hasMessage("its list has more than 100 bytes");
    }
}
