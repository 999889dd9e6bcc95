package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.spring.eureka.EurekaSettings;
import io.rollcall.spring.settings.SettingsReader;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

/**
 * Compares docs/spring-boot.md with the starter and the sample. After a change of the properties, generate their table
 * again with {@code mvn test -pl client/spring -am -Dtest=SpringBootPageTest
 * -Drollcall.write.docs=true}.
 */
class SpringBootPageTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "spring-boot.md");

    private static final String HEAD = """
            | Property | Default | Meaning |
            |---|---|---|
            """;

    private static String table() throws IOException {
        StringBuilder table = new StringBuilder(HEAD);
        try (InputStream file =
                RollcallProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            assertThat(file).isNotNull();
            for (JsonNode property : JsonText.read(file.readAllBytes()).get("properties")) {
                String fallback = property.path("defaultValue").asText();
                table.append("| `").append(property.get("name").asText()).append("` | ");
                table.append(fallback.isEmpty() ? "" : "`" + fallback + "`").append(" | ");
                table.append(property.get("description").asText()).append(" |\n");
            }
        }
        return table.toString();
    }

    @Test
    void the_table_lists_every_property_with_its_default_and_meaning() throws IOException {
        String page = Files.readString(PAGE);
        if (Boolean.getBoolean("rollcall.write.docs")) {
            int start = page.indexOf(HEAD);
            int end = page.indexOf("\n\n", start) + 1;
            page = page.substring(0, start) + table() + page.substring(end);
            Files.writeString(PAGE, page);
        }

        assertThat(page).contains(table() + "\n");
    }

    @Test
    void each_listed_eureka_setting_is_understood() throws IOException {
        List<MatchResult> rows = Pattern.compile("\\| `(eureka\\.[^`]+)` \\| `([^`]+)` \\|")
                .matcher(Files.readString(PAGE))
                .results()
                .toList();

        assertThat(rows).hasSizeGreaterThan(10).allSatisfy(row -> {
            MockEnvironment environment = new MockEnvironment();
            environment.setProperty(
                    row.group(1).replace("*", "zone"), row.group(1).endsWith("enabled") ? "false" : "1");
            String expected = RollcallProperties.PREFIX + "." + row.group(2).replace(".*", "[zone]");
            assertThat(new EurekaSettings(SettingsReader.of(environment).lookup()).translated())
                    .containsOnlyKeys(expected);
        });
    }

    @Test
    void the_dependency_is_that_of_the_sample() throws IOException {
        String dependency = Files.readString(PAGE).split("```xml\n", 2)[1].split("  <version>", 2)[0];

        assertThat(Files.readString(Path.of("sample", "pom.xml")))
                .contains("rollcall-spring-boot-starter")
                .containsIgnoringWhitespaces(dependency + "</dependency>");
    }

    @Test
    void the_balanced_builder_is_that_of_the_sample() throws IOException {
        Path sample = Path.of("sample", "orders", "src", "main", "java", "sample", "OrdersApplication.java");
        String builder = Pattern.compile("    @Bean\n.*?\n    }\n", Pattern.DOTALL)
                .matcher(Files.readString(sample))
                .results()
                .findFirst()
                .orElseThrow()
                .group();

        assertThat(Files.readString(PAGE)).contains("```java\n" + builder.indent(-4) + "```");
    }
}
