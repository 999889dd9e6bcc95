package io.rollcall.server.registry.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.random.Repetitions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;

class XmlRoundTripTest {
    private static final int ROUNDS = 1_000;

    @Test
    void a_generated_instance_is_unchanged_after_writing_and_reading_xml() {
        for (long seed : Repetitions.seeds(ROUNDS)) {
            RegisteredInstance made = GeneratedInstances.of(seed);

            RegisteredInstance read = EurekaXml.readRegistration(EurekaXml.instance(made), 7);

            assertThat(read).as("seed %s", seed).isEqualTo(made);
            assertThat(read.instance().metadata().keySet())
                    .as("order, seed %s", seed)
                    .containsExactlyElementsOf(made.instance().metadata().keySet());
        }
    }

    @Test
    void an_instance_registered_as_json_has_the_same_meaning_in_xml() {
        for (long seed : Repetitions.seeds(ROUNDS)) {
            Instance made = GeneratedInstances.of(seed).instance();

            RegisteredInstance json = EurekaJson.readRegistration(EurekaJson.registration(made), 7);
            RegisteredInstance xml = EurekaXml.readRegistration(EurekaXml.instance(json), 7);

            assertThat(json.instance()).as("seed %s", seed).isEqualTo(made);
            assertThat(xml).as("seed %s", seed).isEqualTo(json);
        }
    }

    @Test
    void concurrent_threads_can_read_and_write_xml() {
        List<Integer> changed = IntStream.range(0, ROUNDS)
                .parallel()
                .filter(seed -> {
                    RegisteredInstance made = GeneratedInstances.of(seed);
                    return !EurekaXml.readRegistration(EurekaXml.instance(made), 7)
                            .equals(made);
                })
                .boxed()
                .toList();

        assertThat(changed).isEmpty();
    }

    @Test
    void the_longest_accepted_texts_are_carried_unchanged() {
        String longest = "v".repeat(1 << 20);
        Instance made = Instance.of("A", "i", "h", "10.0.0.1", new Port(80, true))
                .withMetadata(Map.of("$".repeat(255), longest, "\u4e2d".repeat(255), "<" + longest.substring(1)));

        RegisteredInstance json = EurekaJson.readRegistration(EurekaJson.registration(made), 7);

        assertThat(json.instance()).isEqualTo(made);
        assertThat(EurekaXml.readRegistration(EurekaXml.instance(json), 7)).isEqualTo(json);
    }

    @Test
    void a_metadata_name_that_json_would_reject_is_rejected() {
        String register = HostileDocuments.around("<metadata><" + "\u4e2d".repeat(1_366) + "/></metadata>");

        assertThatThrownBy(() -> EurekaXml.readRegistration(register.getBytes(StandardCharsets.UTF_8), 7))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessage("metadata has a name of more than 4096 bytes");
    }

    @Test
    void both_layouts_are_well_formed_for_a_parser_with_namespace_support() throws Exception {
        DocumentBuilder parser = parser();
        for (int seed = 0; seed < ROUNDS / 10; seed++) {
            RegisteredInstance made = GeneratedInstances.of(seed);
            Application application = new Application(made.key().app(), List.of(made, made));
            for (boolean compact : new boolean[] {false, true}) {
                byte[] all =
                        WholeDocuments.of(EurekaXml.list("1", "UP_2_", compact), List.of(application, application));

                assertThatCode(() -> parser.parse(new ByteArrayInputStream(all)))
                        .as("seed %s", seed)
                        .doesNotThrowAnyException();
            }
        }
    }

    /** An older registry may have accepted such metadata. They must not break the answer for all clients. */
    @Test
    void metadata_that_registrations_cannot_contain_are_still_written_well_formed() throws Exception {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int unit = 0; unit <= 0xFFFF; unit++) {
            pairs.put("" + (char) unit + (char) unit, "" + (char) unit + ".");
        }
        pairs.putAll(Map.of("", "", "xmlns", "x", "xml", "x", "nul", "a\u0000b\uffff"));
        Instance odd =
                Instance.of("A", "i", "h", "10.0.0.1", new Port(80, true)).withMetadata(pairs);

        byte[] xml = WholeDocuments.of(
                EurekaXml.application(false), List.of(new Application("A", List.of(Instances.registered(odd)))));

        assertThat(parser().parse(new ByteArrayInputStream(xml))
                        .getElementsByTagName("nul")
                        .item(0)
                        .getTextContent())
                .isEqualTo("a\ufffdb\ufffd");
    }

    @Test
    void an_instance_registered_without_an_id_is_written_without_one() {
        String register = "<instance><hostName>h1</hostName><app>a</app><ipAddr>10.0.0.1</ipAddr>"
                + "<dataCenterInfo class=\"com.netflix.appinfo.MyDataCenterInfo\"><name>MyOwn</name></dataCenterInfo>"
                + "</instance>";

        RegisteredInstance read = EurekaXml.readRegistration(register.getBytes(StandardCharsets.UTF_8), 42);

        assertThat(read.key().id()).isEqualTo("h1");
        assertThat(read.instance().lastDirtyTimestamp()).isEqualTo(42);
        assertThat(read.instance().port()).isEqualTo(Port.DEFAULT_PLAIN);
        assertThat(new String(EurekaXml.instance(read), StandardCharsets.UTF_8)).doesNotContain("instanceId");
        assertThat(EurekaXml.readRegistration(EurekaXml.instance(read), 42)).isEqualTo(read);
    }

    private static DocumentBuilder parser() throws ParserConfigurationException {
        return DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder();
    }
}
