package io.rollcall.server.platform.http.reply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemCodeTest {
    @Test
    void the_api_description_lists_each_code_with_its_status() throws IOException {
        JsonNode listed;
        try (InputStream api = getClass().getResourceAsStream("/io/rollcall/server/protocol/v1/openapi.json")) {
            listed = new ObjectMapper().readTree(api).at("/components/schemas/ProblemCode/oneOf");
        }

        assertThat(listed).zipSatisfy(List.of(ProblemCode.values()), (entry, code) -> {
            assertThat(entry.path("const").asText()).isEqualTo(code.name());
            assertThat(entry.path("description").asText())
                    .startsWith(code == ProblemCode.OTHER ? "Only" : code.status + ": ");
        });
    }

    @Test
    void the_code_decides_whatever_the_detail_says() {
        for (ProblemCode code : ProblemCode.values()) {
            assertThat(ReceivedProblem.codeOf(new Problem(code, "this port speaks TLS: use https")
                            .text()
                            .getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(code);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TLS_REQUIRED        | {"title":"TLS required","detail":"this port speaks TLS: use https, and replace"}
            TLS_REQUIRED        | TLS required: this port speaks TLS: use https
            TLS_REQUIRED        | {"code":10001,"message":"this port speaks TLS: turn it on in the client"}
            ADDRESS_NOT_ALLOWED | {"title":"Not allowed","detail":"addresses.allow permits only 10.0.0.0/8"}
            OTHER               | {"title":"Not allowed","detail":"this needs the role operate"}
            OTHER               | {"title":"Not Found","code":"OF_A_LATER_RELEASE"}
            OTHER               | {"code":403,"data":{"code":"TLS_REQUIRED"}}
            OTHER               | <html>Forbidden</html>
            OTHER               | ''
            """)
    void answers_of_other_releases_and_programs_get_a_code(ProblemCode expected, String body) {
        assertThat(ReceivedProblem.codeOf(body.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(expected);
    }
}
