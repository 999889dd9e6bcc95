package io.rollcall.spring.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootVersionTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.3.12.RELEASE", "2.7.18", "3.0.0", "3.2.12"})
    void an_old_version_fails_and_the_message_names_the_netflix_client(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> BootVersion.requireSupported(version))
                .withMessageContainingAll(version, "3.3 or later", "keep spring-cloud-starter-netflix-eureka-client");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.3.0", "3.10.1", "4.0.0-M1", "10.2.0"})
    void a_later_version_starts(String version) {
        assertThatCode(() -> BootVersion.requireSupported(version)).doesNotThrowAnyException();
    }
}
