package io.rollcall.client.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenFileTest {
    private static final String TOKEN = "eyJh.eyJz.c2ln-_";
    private final Path file;

    TokenFileTest(@TempDir Path folder) {
        file = folder.resolve("token");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void a_token_is_the_same_however_it_is_saved(String charset, String mark) throws IOException {
        for (String form : List.of("@", "@\n", "\r\n @\t\r\n\r\n", "\"@\"\n", "Bearer @")) {
            Files.writeString(file, mark + form.replace("@", TOKEN), Charset.forName(charset));
            assertThat(TokenFile.open(file).newest()).isEqualTo(TOKEN);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'',0 lines",
        "'s3cret\ns3cret',2 lines",
        "sam:s3cret,a character",
        "{\"access_token\":\"s3cret\"},a JSON document"
    })
    void a_file_without_a_token_is_refused_and_not_quoted(String text, String why) throws IOException {
        Files.writeString(file, text);
        assertThatThrownBy(() -> TokenFile.open(file))
                .hasMessageStartingWith(file + " has " + why)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void a_token_that_no_node_would_read_is_refused() throws IOException {
        Files.writeString(file, "a".repeat(100_000));
        assertThatThrownBy(() -> TokenFile.open(file)).hasMessageContaining("more than 8192 characters");
    }

    @Test
    void the_last_token_stays_while_the_file_is_missing_or_half_written() throws IOException {
        TokenFile token = TokenFile.open(Files.writeString(file, TOKEN));
        Files.delete(file);
        assertThat(token.newest()).isEqualTo(TOKEN);
        for (String part : List.of("", "eyJ", "eyJh.bmV3", "eyJh.bmV3.")) {
            Files.writeString(file, part);
            assertThat(token.newest()).isEqualTo(TOKEN);
        }
        Files.writeString(file, "eyJh.bmV3.c2ln");
        assertThat(token.newest()).isEqualTo("eyJh.bmV3.c2ln");
    }
}
