package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionsTest {
    private static AccessFile file(String rest) {
        return AccessFile.parse(Path.of("access"), List.of("line " + rest));
    }

    private static String roles(String line, Map<String, ?> claims) {
        return new ProofRules(file(line))
                .identity(Proof.ofJson("sso", "email", claims, Instant.MAX), ProofStanding.Valid.FULLY)
                .map(Identity::roleText)
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register@{ns}={app} sso:c=sa:{ns}:{app} | sa:Shop:orders      | register@shop=ORDERS
            register@{ns}={app} sso:c={app}.{ns}    | orders.shop         | register@shop=ORDERS
            register={app}, {app}-* sso:c={app}     | cart                | register=CART,CART-*
            register={app} sso:c={app}              | *                   | none
            register={app} sso:c={app}              | a,b                 | none
            register={app} sso:c={app}.example      | a.b.example         | none
            register={app} sso:c={app}.example      | a-example           | none
            read sso:c=All%20Staff                  | All Staff           | read
            read sso:c=CN=ops,O=shop                | CN=ops,O=shop       | read
            read sso:c=staff                        | Staff               | none
            read sso:c=staff                        | staff2              | none
            read sso:c=b                            | a b                 | none
            read sso:c={word:b}                     | a b                 | read
            read sso:c={word:b}                     | ab bc               | none
            read@{ns} sso:c={word:r.{ns}}           | r.a x r.b           | read@a and read@b
            read sso:c=st*                          | staff               | none
            read sso:c=*                            | any thing           | read
            read sso:c={*}@example.org              | a.b@example.org     | read
            read sso:c={*}@example.org              | a@example.org.evil  | none
            register={app} sso:c=org/{app}:{*}      | org/cart:ref:a/b    | register=CART
            register={app} sso:c={*}/{app}          | a/b/cart            | register=CART
            read sso:other=*                        | any                 | none
            read kube:c=*                           | any                 | none
            """)
    void a_whole_value_must_match(String line, String value, String roles) {
        assertThat(roles(line, Map.of("c", value))).isEqualTo(roles);
    }

    @Test
    void a_value_that_is_too_long_for_a_namespace_gives_no_role() {
        assertThat(roles("operate@{ns} sso:c={ns}", Map.of("c", List.of("x".repeat(129), "shop"))))
                .isEqualTo("operate@shop");
    }

    @Test
    void the_exact_name_of_a_claim_takes_precedence_over_a_path() {
        String line = "read@{ns} sso:a.b={ns}";
        assertThat(roles(line, Map.of("a", Map.of("b", List.of("nested", 7))))).isEqualTo("read@nested and read@7");
        assertThat(roles(line, Map.of("a", Map.of("b", "nested"), "a.b", "exact")))
                .isEqualTo("read@exact");
        assertThat(roles("read sso:https://example.org/role=x", Map.of("https://example.org/role", "x")))
                .isEqualTo("read");
    }

    @Test
    void an_unverified_email_gives_neither_a_role_nor_a_name() {
        for (Object unverified : List.of(false, "false")) {
            Map<String, Object> claims = Map.of("sub", "u1", "email", "a@example.org", "email_verified", unverified);
            assertThat(roles("read sso:email=*", claims)).isEqualTo("none");
            assertThat(Proof.ofJson("sso", "email", claims, Instant.MAX).name()).isEqualTo("u1");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register={app} sso:sub=hidden        | the condition needs it too
            register={name} sso:sub=hidden{name} | the only placeholders
            read sso:sub={ns}-{app}              | a character between them
            read sso:sub={ns}:{ns}               | only once
            {app} sso:sub={app}                  | is no role
            admin@{ns} sso:sub={ns}              | can be limited
            read certificate:email=hidden        | uri, dns and cn
            read sso:sub=                        | SOURCE:CLAIM=VALUE
            read sso:groups=hidden staff         | %20
            register=A sso:a=hidden sso:b=c      | one condition
            register=A, sso:a=hidden sso:b=c     | one condition
            register={*} sso:a=hidden{*}         | a role cannot use {*}
            register={app} sso:a={app}-{*}       | between them
            read sha256:hidden sso:b=c           | one condition
            """)
    void a_wrong_line_is_explained_without_its_value(String line, String words) {
        assertThatThrownBy(() -> file(line))
                .hasMessageStartingWith("access, line 1: ")
                .hasMessageContaining(words)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void nodes_notice_that_their_conditions_differ() {
        List<byte[]> secrets = List.of(new byte[32]);
        assertThat(SecretDigests.of(file("read sso:sub=a"), secrets))
                .isNotEqualTo(SecretDigests.of(file("read sso:sub=b"), secrets));
    }

    @Test
    void a_spelling_that_probably_matches_no_caller_causes_a_warning() {
        Map.of("c=\"a\"", "quotes", "c=*@example.org", "only a star", "scope=a", "scope={word:VALUE}")
                .forEach((condition, words) -> assertThat(
                                file("read sso:" + condition).warnings(Path.of("access")))
                        .singleElement()
                        .asString()
                        .startsWith("access, line 1: ")
                        .contains(words));
        for (String condition : List.of("scope=*", "scope={word:a}", "c=o'neil", "c={*}@example.org")) {
            assertThat(file("read sso:" + condition).warnings(Path.of("access")))
                    .isEmpty();
        }
    }
}
