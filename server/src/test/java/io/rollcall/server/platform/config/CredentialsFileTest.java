package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsFileTest {
    private static final String SETTING = "a-setting";

    @TempDir
    Path folder = Path.of(".");

    private Path file(String text, String charset) throws IOException {
        return Files.write(folder.resolve("credentials"), text.getBytes(Charset.forName(charset)));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void credentials_are_the_same_in_each_encoding(String charset, String mark) throws IOException {
        assertThat(CredentialsFile.read(SETTING, file(mark + "\r\n sam:geheim ist's, für alle \r\n", charset)))
                .isEqualTo("sam:geheim ist's, für alle");
    }

    @ParameterizedTest
    @CsvSource({
        "'',0 lines",
        "'sam:one\ntom:two',2 lines",
        "sam,no user before a colon",
        ":secret,no user before a colon"
    })
    void a_file_without_one_line_of_credentials_is_refused(String text, String why) throws IOException {
        Path file = file(text, "UTF-8");

        assertThatThrownBy(() -> CredentialsFile.read(SETTING, file))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage("a-setting: " + file + " has " + why + "; it is to have one line, user:password");
    }

    @Test
    void a_line_with_a_dot_and_no_colon_is_a_token_which_is_read_again() throws IOException {
        Path file = file("\uFEFF" + "a.".repeat(3_000) + "\r\n", "UTF-16LE");
        Supplier<String> header = CredentialsFile.authorization(SETTING, file);
        assertThat(header.get()).isEqualTo("Bearer " + "a.".repeat(3_000));

        Files.writeString(file, "re.new.ed");
        assertThat(header.get()).isEqualTo("Bearer re.new.ed");
    }

    @Test
    void a_password_without_its_user_is_not_taken_for_a_token() throws IOException {
        Path file = file("secret", "UTF-8");

        assertThatThrownBy(() -> CredentialsFile.authorization(SETTING, file))
                .hasMessageContaining("has no user before a colon");
    }

    @Test
    void the_whole_answer_of_a_provider_is_not_taken_for_a_password() throws IOException {
        Path file = file("{\"access_token\":\"a.b.c\"}", "UTF-8");

        assertThatThrownBy(() -> CredentialsFile.authorization(SETTING, file))
                .hasMessageContaining("has a JSON document");
    }

    @Test
    void a_missing_file_is_refused_with_the_cause() {
        Path missing = folder.resolve("missing");

        assertThatThrownBy(() -> CredentialsFile.read(SETTING, missing))
                .hasMessage("a-setting: " + missing + " cannot be read: the file does not exist");
    }
}
