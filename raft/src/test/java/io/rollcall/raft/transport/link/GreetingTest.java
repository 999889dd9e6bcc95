package io.rollcall.raft.transport.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes of a greeting, which members of other versions must understand. */
class GreetingTest {
    private static final String REFUSAL = "RCRAFT\0\2" + "\1" + "\0\1c" + "\0\5not b" + "\0\1C";

    private static final Reception REFUSES = new Reception() {
        @Override
        public Optional<Refusal> refusal(String caller, String wanted, byte[] payload) {
            return Optional.of(new Refusal("c", "not " + wanted, bytes("C")));
        }
    };

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static ByteArrayInputStream from(String text) {
        return new ByteArrayInputStream(bytes(text));
    }

    @Test
    void a_web_server_is_not_taken_for_a_member() {
        assertThatThrownBy(() -> Greeting.call(from("HTTP/1.1 400"), sent, "a", "b", bytes("A")))
                .hasMessageContaining("another program");
    }

    @Test
    void a_caller_of_version_1_is_refused() {
        assertThatThrownBy(() -> Greeting.answer(from("RCRAFT\0\1\1a"), sent, REFUSES))
                .hasMessageContaining("not from a member");
    }

    @Test
    void a_caller_names_the_wanted_member_and_learns_who_refuses() {
        assertThatThrownBy(() -> Greeting.call(from(REFUSAL), sent, "a", "b", bytes("A")))
                .isInstanceOfSatisfying(RefusedGreetingException.class, refused -> {
                    assertThat(refused.refusal().member()).isEqualTo("c");
                    assertThat(refused.refusal().reason()).isEqualTo("not b");
                    assertThat(refused.refusal().payload()).isEqualTo(bytes("C"));
                });

        assertThat(sent.toByteArray()).isEqualTo(bytes("RCRAFT\0\2\1a" + "\0\1b" + "\0\1A"));
    }

    @Test
    void a_caller_of_a_later_version_is_refused_in_version_2() {
        assertThatThrownBy(() -> Greeting.answer(from("RCRAFT\0\3\1a" + "\0\1b" + "\0\1A"), sent, REFUSES))
                .isInstanceOf(RefusedGreetingException.class);

        assertThat(sent.toByteArray()).isEqualTo(bytes(REFUSAL));
    }
}
