package io.rollcall.server.registry.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.EurekaJson;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads recorded XML and checks that writing it gives the same bytes. */
class RecordedXmlTest {
    @ParameterizedTest
    @ValueSource(strings = {"apps-xml-200", "delta-xml-200", "vips-xml-200"})
    void a_recorded_list_of_applications_is_written_byte_for_byte(String name) {
        var layout = EurekaXml.list(
                element("versions__delta", RecordedTraffic.responseText(name)),
                element("apps__hashcode", RecordedTraffic.responseText(name)),
                false);

        byte[] written = WholeDocuments.of(layout, RecordedTraffic.applicationsInXml(name));

        assertThat(text(written)).isEqualTo(RecordedTraffic.responseText(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"app-xml-200", "app-xml-amazon"})
    void a_recorded_application_is_written_byte_for_byte(String name) {
        Application application = RecordedTraffic.applicationsInXml(name).get(0);

        assertThat(text(WholeDocuments.of(EurekaXml.application(false), List.of(application))))
                .isEqualTo(RecordedTraffic.responseText(name));
    }

    @Test
    void a_recorded_instance_is_written_byte_for_byte() {
        RegisteredInstance read = EurekaXml.readRegistration(RecordedTraffic.response("instance-xml-200"), 0);

        assertThat(text(EurekaXml.instance(read))).isEqualTo(RecordedTraffic.responseText("instance-xml-200"));
    }

    @Test
    void the_compact_formats_of_recorded_applications_are_written_byte_for_byte() {
        List<Application> all = RecordedTraffic.applicationsInXml("apps-xml-200");
        String hash = "DOWN_1_OUT_OF_SERVICE_1_UNKNOWN_1_UP_17_";

        assertThat(text(WholeDocuments.of(EurekaXml.list("1", hash, true), all)))
                .isEqualTo(RecordedTraffic.responseText("apps-compact-xml"));
        assertThat(text(WholeDocuments.of(CompactJson.list("1", hash), all)))
                .isEqualTo(RecordedTraffic.responseText("apps-compact-json"));
    }

    @Test
    void a_compact_delta_and_a_compact_application_are_written_byte_for_byte() {
        List<Application> delta = RecordedTraffic.applicationsInXml("delta-xml-200");
        String hash = element("apps__hashcode", RecordedTraffic.responseText("delta-xml-200"));
        Application application =
                RecordedTraffic.applicationsInXml("app-xml-200").get(0);

        assertThat(text(WholeDocuments.of(CompactJson.list("6", hash), delta)))
                .isEqualTo(RecordedTraffic.responseText("delta-compact-json"));
        assertThat(text(WholeDocuments.of(CompactJson.application(), List.of(application))))
                .isEqualTo(RecordedTraffic.responseText("app-compact-json"));
    }

    @Test
    void xml_and_json_of_the_same_moment_contain_the_same_instances() {
        // Renewal times differ between the two recordings, so only the instances' own data are compared.
        List<Instance> fromXml = statements(RecordedTraffic.applicationsInXml("apps-xml-200"));
        List<Instance> fromJson = statements(
                EurekaJson.readApplications(new ByteArrayInputStream(RecordedTraffic.response("apps-json-200")))
                        .applications());

        assertThat(fromXml).isNotEmpty().containsExactlyElementsOf(fromJson);
        assertThat(RecordedTraffic.applicationsInXml("app-xml-amazon"))
                .containsExactly(EurekaJson.readApplication(RecordedTraffic.response("app-json-amazon")));
    }

    @Test
    void a_recorded_registration_is_read_field_by_field() {
        RegisteredInstance read = EurekaXml.readRegistration(RecordedTraffic.request("register-xml-204"), 0);

        Instance instance = read.instance();
        assertThat(instance.app()).isEqualTo("FIXAPP");
        assertThat(instance.id()).isEqualTo("fix-xml");
        assertThat(instance.idGiven()).isTrue();
        assertThat(instance.hostName()).isEqualTo("fix-xml-host");
        assertThat(instance.ipAddr()).isEqualTo("10.1.2.4");
        assertThat(instance.status()).isEqualTo(InstanceStatus.UP);
        assertThat(instance.port()).isEqualTo(new Port(8080, true));
        assertThat(instance.securePort()).isEqualTo(new Port(8443, false));
        assertThat(instance.dataCenter()).isEqualTo(DataCenter.MY_OWN);
        assertThat(instance.lease()).isEqualTo(new LeaseTerms(30, 90));
        assertThat(instance.metadata()).isEqualTo(Map.of("zone", "z2"));
        assertThat(instance.vips().plain()).isEqualTo("fix-vip");
        assertThat(instance.vips().secure()).isNull();
        assertThat(instance.lastDirtyTimestamp()).isEqualTo(1795333850909L);
        assertThat(read.registration().overriddenStatus()).isEqualTo(InstanceStatus.UNKNOWN);
    }

    @Test
    void every_eureka_field_is_written_and_read() {
        RegisteredInstance full = EurekaJson.readApplication(RecordedTraffic.response("app-json-full"))
                .instances()
                .get(0);

        byte[] xml = EurekaXml.instance(full);

        assertThat(EurekaXml.readRegistration(xml, 0)).isEqualTo(full);
        assertThat(text(xml))
                .contains("<sid>s1</sid>", "<appGroupName>GRP</appGroupName>", "<asgName>asg-x</asgName>")
                .contains("<secureHealthCheckUrl>https://h/x</secureHealthCheckUrl>");
    }

    @Test
    void a_single_instance_out_of_service_is_not_shown_as_down() {
        RegisteredInstance masked =
                EurekaXml.readRegistration(RecordedTraffic.response("instance-xml-oos-shows-down"), 0);
        RegisteredInstance unmasked = new RegisteredInstance(
                masked.instance().withStatus(InstanceStatus.OUT_OF_SERVICE), masked.registration());

        assertThat(masked.registration().action()).isEqualTo(ActionType.MODIFIED);
        assertThat(text(EurekaXml.instance(unmasked)))
                .isEqualTo(RecordedTraffic.responseText("instance-xml-oos-shows-down")
                        .replace("<status>DOWN<", "<status>OUT_OF_SERVICE<"));
    }

    @Test
    void an_answer_without_applications_is_complete() {
        assertThat(text(WholeDocuments.of(EurekaXml.list("-1", "", false), List.of())))
                .isEqualTo("<applications>\n  <versions__delta>-1</versions__delta>\n"
                        + "  <apps__hashcode></apps__hashcode>\n</applications>");
        assertThat(text(WholeDocuments.of(EurekaXml.list("-1", "", true), List.of())))
                .isEqualTo("<applications><versions__delta>-1</versions__delta>"
                        + "<apps__hashcode></apps__hashcode></applications>");
        assertThat(text(WholeDocuments.of(CompactJson.list("-1", ""), List.of())))
                .isEqualTo(
                        "{\"applications\":{\"application\":[],\"versions__delta\":\"-1\",\"apps__hashcode\":\"\"}}");
    }

    @Test
    void compact_formats_keep_only_the_amazon_metadata_that_callers_need() {
        Application amazon = RecordedTraffic.applicationsInXml("app-xml-amazon").get(0);

        String xml = text(WholeDocuments.of(EurekaXml.application(true), List.of(amazon)));
        String json = text(WholeDocuments.of(CompactJson.application(), List.of(amazon)));

        assertThat(xml)
                .contains("<name>Amazon</name><metadata><public-hostname>h</public-hostname>"
                        + "<instance-id>i-0abc</instance-id><local-ipv4>10.0.0.9</local-ipv4>"
                        + "<availability-zone>us-east-1a</availability-zone></metadata>");
        assertThat(json)
                .contains("\"name\":\"Amazon\",\"metadata\":{\"public-hostname\":\"h\",\"instance-id\":\"i-0abc\","
                        + "\"local-ipv4\":\"10.0.0.9\",\"availability-zone\":\"us-east-1a\"}")
                .doesNotContain("instanceId");
    }

    private static List<Instance> statements(List<Application> applications) {
        return applications.stream()
                .flatMap(application -> application.instances().stream())
                .map(RegisteredInstance::instance)
                .toList();
    }

    private static String element(String name, String document) {
        Matcher found = Pattern.compile("<" + name + ">(.*?)</" + name + ">").matcher(document);
        assertThat(found.find()).isTrue();
        return found.group(1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
