package io.rollcall.server.platform.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerSourceTest {
    @Test
    void all_forms_can_be_combined() {
        String text = "http://b:8761, HTTPS://C.Example.ORG:8762/ ,dns:registry.example.org:8761,"
                + "srv:_rollcall._tcp.example.org,file:/etc/rollcall/peers,http://[fd00::1]:8761";

        assertThat(PeerSource.parse(text, AddressForm.NODE).stream().map(PeerSource::entry))
                .containsExactly(
                        "http://b:8761",
                        "https://c.example.org:8762",
                        "dns:registry.example.org:8761",
                        "srv:_rollcall._tcp.example.org",
                        "file:/etc/rollcall/peers",
                        "http://[fd00::1]:8761");
    }

    @Test
    void an_empty_value_has_no_sources() {
        assertThat(PeerSource.parse("", AddressForm.NODE)).isEmpty();
        assertThat(PeerSource.parse("  ", AddressForm.NODE)).isEmpty();
    }

    @Test
    void a_host_name_may_have_an_underscore() {
        assertThat(PeerSource.parse("http://shop_registry_1:8761", AddressForm.NODE))
                .singleElement()
                .isInstanceOf(PeerSource.Underscored.class)
                .extracting(PeerSource::entry)
                .isEqualTo("http://shop_registry_1:8761");
        assertThat(PeerSource.parse("http://my_user:secret@eureka_1:8761/eureka/", AddressForm.EUREKA))
                .extracting(PeerSource::entry)
                .containsExactly("http://eureka_1:8761/eureka/");
    }

    @Test
    void a_file_may_be_written_as_a_url() {
        assertThat(PeerSource.parse("file:///etc/peers", AddressForm.NODE))
                .isEqualTo(PeerSource.parse("file:/etc/peers", AddressForm.NODE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "http://a:1,,http://b:1|an entry is empty: there is a comma too many",
                "http://a:1,|an entry is empty",
                "b:8761|'b:8761' begins with none of http://, https://, dns:, srv: and file:",
                "registry-b|begins with none of",
                "ftp://b:21|begins with none of",
                "http://b|'http://b' has no host and port, such as http://registry-b:8761",
                "http://b:0|has no host and port",
                "http://b:65536|has no host and port",
                "http://b:99999999999|has no host and port",
                "http://:8761|has no host and port",
                "https://b_c:8761|'https://b_c:8761' has an underscore in its host name, which Java does not accept",
                "http://b_c:8761/eureka/|'http://b_c:8761/eureka/' has more than a host and a port",
                "http://b_c|'http://b_c' has no host and port",
                "http://b:8761/eureka/|'http://b:8761/eureka/' has more than a host and a port",
                "http://me:secret@b:8761|has more than a host and a port",
                "http://b:8761?x=1|has more than a host and a port",
                "http://b :8761|is no address",
                "dns:registry|'dns:registry' is no host and port, such as dns:rollcall.example.org:8761",
                "dns:registry:x|is no host and port",
                "dns:http://registry:8761|is no host and port",
                "dns::8761|is no host and port",
                "srv:rollcall.example.org|is no name of a service, such as srv:_rollcall._tcp.example.org",
                "srv:_rollcall._tcp|is no name of a service",
                "file:|names no file"
            })
    void the_message_names_the_wrong_entry_and_the_error(String text, String message) {
        assertThatThrownBy(() -> PeerSource.parse(text, AddressForm.NODE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .message()
                .hasLineCount(1);
    }
}
