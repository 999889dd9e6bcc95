package io.rollcall.server.platform.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /a?username=joe&password=s3cret&b=c | GET /a?username=joe&password=***&b=c",
                "/a?accessToken=abc== from 10.0.0.1 | /a?accessToken=*** from 10.0.0.1",
                "token=a&TOKEN=b | token=***&TOKEN=***",
                "/metadata?user.password=a\"b,c;d=e | /metadata?user.password=***",
                "/a?next=/b?client_secret=a | /a?next=/b?client_secret=***",
                "/metadata?rollcall.check.header.Z=s3cret&b=c | /metadata?rollcall.check.header.Z=***&b=c",
                "/a?rollcall%2Echeck.%68eader.X%2DKey=s3cret | /a?rollcall%2Echeck.%68eader.X=***",
                "/a?metadata=%7B%22rollcall.check.header.Z%22%3A%22s3cret%22%7D&b | /a?metadata=%7B%22rollcall.check.header.Z=***&b",
                "/a?metadata={\"rollcall.check.header.Z\":\"s3cret\"} | /a?metadata={\"rollcall.check.header.Z=***",
                "/a?metadata=a%3Db,rollcall.check.header.Z%3Ds3cret | /a?metadata=a%3Db,rollcall.check.header.Z=***",
                "/a?pass%77ord=a | /a?pass%77ord=***",
                "/a?%70%61%73%73%77%6F%72%64=a | /a?%70%61%73%73%77%6F%72%64=***"
            })
    void the_value_of_a_secret_parameter_is_hidden(String text, String shown) {
        assertThat(Secrets.hide(text)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "=",
                "/a?tokens=3&b=token",
                "cluster-secret-file=/etc/secret",
                "a?token=&b=%=%7=c",
                "rollcall.check.header.Z: is long",
                "'rollcall.check.header.Z', and"
            })
    void other_text_stays(String text) {
        assertThat(Secrets.hide(text)).isEqualTo(text);
    }
}
