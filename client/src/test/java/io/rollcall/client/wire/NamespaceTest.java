package io.rollcall.client.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamespaceTest {

    private static final Namespace DEV = new Namespace("Dev");

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a/b", "a.b", "*", "\u00e4", "\u212a"})
    void other_names_than_ascii_letters_digits_dashes_and_underscores_are_refused(String name) {
        assertThatThrownBy(() -> new Namespace(name))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessageContaining("1 to 128 letters");
    }

    @Test
    void a_name_has_at_most_128_characters_in_any_case() {
        assertThat(Namespace.isName("a".repeat(128))).isTrue();
        assertThat(Namespace.isName("a".repeat(129))).isFalse();
        assertThat(new Namespace("PUBLIC")).isEqualTo(Namespace.PUBLIC);
    }

    @Test
    void only_names_outside_public_have_a_prefix() {
        InstanceKey stored = DEV.key("orders", "o-1");

        assertThat(stored.app()).isEqualTo("DEV/ORDERS");
        assertThat(Namespace.of(stored)).isEqualTo(DEV);
        assertThat(Namespace.shown(stored)).isEqualTo(Namespace.PUBLIC.key("orders", "o-1"));
        assertThat(DEV.contains(stored)).isTrue();
        assertThat(new Namespace("de").contains(stored)).isFalse();
        assertThat(Namespace.PUBLIC.contains(stored)).isFalse();
        assertThat(Namespace.PUBLIC.stored("orders")).isEqualTo("ORDERS");
    }

    @Test
    void a_slash_in_an_application_name_reaches_no_other_namespace() {
        InstanceKey key = Namespace.PUBLIC.key("dev/orders", "o-1");

        assertThat(Namespace.of(key)).isEqualTo(Namespace.PUBLIC);
        assertThatThrownBy(() -> Namespace.requireStorable(key)).hasMessageContaining("U+002F");
    }

    @ParameterizedTest
    @CsvSource({
        "DB*, DB-1, true",
        "DB*, DEV/DB-1, true",
        "DB*, DB/ORDERS, false",
        "DEV/*, DEV/DB, true",
        "DEV/*, DB, false",
        "PUBLIC/DB, DB, true",
        "PUBLIC/DB, DEV/DB, false"
    })
    void a_pattern_applies_in_every_namespace_unless_it_names_one(String pattern, String stored, boolean matches) {
        assertThat(Namespace.matches(pattern, stored)).isEqualTo(matches);
    }
}
