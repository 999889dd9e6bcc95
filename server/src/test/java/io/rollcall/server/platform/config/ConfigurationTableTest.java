package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Compares the table in docs/configuration.md with {@link Keys}. After a change of the keys, generate the table again
 * with {@code mvn test -pl server -am -Dtest=ConfigurationTableTest
 * -Drollcall.write.docs=true}.
 */
class ConfigurationTableTest {
    private static final Path PAGE = Path.of("..", "docs", "configuration.md");

    private static final String HEAD = """
            | Key | Default | Allowed | Shared | Meaning |
            |---|---|---|---|---|
            """;

    private static String table() {
        StringBuilder table = new StringBuilder(HEAD);
        for (Key<?> key : Features.KEYS.all()) {
            String fallback = key.fallback().isEmpty() ? "" : "`" + key.fallback() + "`";
            table.append("| `%s` | %s | %s | %s | %s |\n"
                    .formatted(key.name(), fallback, allowed(key), key.isShared() ? "yes" : "", key.meaning()));
        }
        return table.toString();
    }

    /** Leaves out what the name, the default or the section on values already says. */
    private static String allowed(Key<?> key) {
        return key.allowed()
                .replaceFirst("^a duration such as .*, from |^the path of a (file|directory)$|^true or false$", "");
    }

    @Test
    void the_table_lists_every_key_with_its_current_default_and_meaning() throws IOException {
        String page = Files.readString(PAGE);
        if (Boolean.getBoolean("rollcall.write.docs")) {
            int start = page.indexOf(HEAD);
            int end = page.indexOf("\n\n", start) + 1;
            page = page.substring(0, start) + table() + page.substring(end);
            Files.writeString(PAGE, page);
        }

        assertThat(page).contains(table() + "\n");
    }
}
