package io.rollcall.server.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    @TempDir
    Path folder = Path.of(".");

    private Path file(byte[] bytes) throws IOException {
        return Files.write(folder.resolve("file"), bytes);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void a_file_is_read_alike_in_each_encoding_that_it_declares(String charset, String mark) throws IOException {
        Path file = file((mark + "für\r\nzwei\rdrei\n").getBytes(Charset.forName(charset)));

        assertThat(TextFile.read(file, 100).lines()).containsExactly("für", "zwei", "drei");
    }

    @Test
    void a_byte_order_mark_between_joined_files_is_no_text() throws IOException {
        TextFile text = TextFile.read(file("\uFEFFone\n\uFEFFtwo".getBytes(StandardCharsets.UTF_8)), 100);

        assertThat(text.lines()).containsExactly("one", "two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void text_in_another_encoding_is_refused(String end) throws IOException {
        Path file = file(("one" + end + "zw\u00F6lf" + end).getBytes(StandardCharsets.ISO_8859_1));

        assertThatThrownBy(() -> TextFile.read(file, 100))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("the file is not text in UTF-8; save it as UTF-8");
    }

    @Test
    void a_file_that_is_too_large_is_refused() throws IOException {
        Path file = file(new byte[11]);

        assertThat(TextFile.read(file, 11).text()).hasSize(11);
        assertThatThrownBy(() -> TextFile.read(file, 10)).hasMessage("the file is larger than 10 bytes");
    }
}
