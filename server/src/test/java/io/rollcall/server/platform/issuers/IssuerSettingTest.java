package io.rollcall.server.platform.issuers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.config.rules.IssuerSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the setting {@code issuers} in flags, files and variables. */
class IssuerSettingTest {
    @Test
    void a_yaml_file_takes_the_same_options_and_resolves_paths_against_its_folder(@TempDir Path folder)
            throws IOException {
        for (String name : List.of("secret", "token", "keys.json")) {
            Files.createFile(folder.resolve(name));
        }
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), """
                access.file: access
                issuers:
                  company:
                    scopes: [email, 'api://rollcall/all']
                    url: https://sso.test/
                    audience: 0123
                    sign-in: 8h
                    secret-file: secret
                  kube: {url: 'https://kube.test', audience: a, keys: keys.json, token-file: token, grace: 1h}
                """);
        List<Issuer> issuers =
                Features.resolve(Optional.of(file), Map.of(), Map.of()).get(Keys.ISSUERS);
        assertThat(issuers)
                .isEqualTo(IssuerSyntax.parse(
                        ("company=https://sso.test/ audience=0123 scopes=email,api://rollcall/all sign-in=8h secret-file=DIR/secret;"
                                        + "kube=https://kube.test audience=a keys=DIR/keys.json token-file=DIR/token grace=1h")
                                .replace("DIR", folder.toString())));
        assertThat(issuers.get(0).signIn().orElseThrow().scopes())
                .containsExactly("openid", "email", "api://rollcall/all");
    }

    @Test
    void the_example_of_the_manual_is_valid(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), new Guide("docs/identity.md").text("issuers"));
        assertThat(Features.resolve(Optional.of(file), Map.of(), Map.of("access.file", "access"))
                        .get(Keys.ISSUERS))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://a.test | entry 1
            a=audience=b | no URL
            a=https://a.test | no audience
            a=http://a.test audience=b | must begin with https
            a=https://me:hunter2@a.test audience=b | no user
            a=https://a.test audience=b secret=hunter2 | it has the unknown option secret
            a=https://a.test audience=b hunter2 | the word after the value of audience
            a=https://a.test audience=b audience=c | given twice
            a=https://a.test audience=b keys=http://a.test | must begin with https
            a=https://a.test audience=b grace=soon | grace must be
            a=https://a.test audience=b scopes=c | without sign-in
            a=https://a.test audience=b sign-in=1h keys=c | needs discovery
            certificate=https://a.test audience=b | another meaning
            a=https://a.test audience=b;A=https://c.test audience=b | this name
            a=https://a.test audience=b;c=https://a.test audience=b | same URL
            a=https://a.test audience=b sign-in=1h;c=https://c.test audience=b sign-in=1h | only one
            a=https://a.test audience=b | need access.file
            """)
    void a_mistake_is_explained_without_its_secret(String value, String words) {
        assertThatThrownBy(() -> Features.config(Map.of("issuers", value)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(words)
                .hasMessageNotContaining("hunter2");
    }
}
