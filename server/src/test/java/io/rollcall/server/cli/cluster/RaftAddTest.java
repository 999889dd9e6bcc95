package io.rollcall.server.cli.cluster;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.stubbing.Scenario;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RaftAddTest {
    @AutoClose
    private final PatientMock mock = new PatientMock();

    @Test
    void the_command_asks_again_while_the_new_member_catches_up() {
        String problem = "{\"code\":\"MEMBER_CATCHING_UP\",\"detail\":\"other words\"}";
        mock.stubFor(post(anyUrl())
                .inScenario("add")
                .whenScenarioStateIs(Scenario.STARTED)
                .willReturn(jsonResponse(problem, 409))
                .willSetStateTo("caught up"));
        mock.stubFor(post(anyUrl())
                .inScenario("add")
                .whenScenarioStateIs("caught up")
                .willReturn(okJson("{\"members\":[\"a\",\"b\"]}")));

        CommandRun run = CommandRun.of("raft", "add", "b@127.0.0.1:9761", "--at", mock.baseUrl())
                .expect(0);

        assertThat(run.err()).isEqualToIgnoringNewLines("the new member is still catching up");
        assertThat(run.out()).contains("\"b\"");
    }
}
