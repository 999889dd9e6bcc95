package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.remotes.kubernetes.KubernetesSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only parses the settings, and sends no request. */
class KubernetesSettingsTest {
    @TempDir
    Path folder = Path.of(".");

    private static Remote parse(String words) {
        return RemoteSyntax.parse("pods=" + words).get(0);
    }

    private Remote read(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), yaml);
        return Features.resolve(Optional.of(file), Map.of(), Map.of())
                .get(RemotesFeature.REMOTES)
                .get(0);
    }

    @Test
    void only_a_remote_without_a_url_uses_the_files_of_its_pod() {
        Path files = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
        Remote inPod = parse("kubernetes namespace=shop");
        assertThat(inPod.urls()).containsExactly("https://kubernetes.default.svc/");
        assertThat(inPod.trustedFile()).contains(files.resolve("ca.crt"));
        assertThat(inPod.kubernetes().orElseThrow().tokenFile()).contains(files.resolve("token"));

        Remote outside = parse("kubernetes namespace=shop https://api.example");
        assertThat(outside.urls()).containsExactly("https://api.example/");
        assertThat(outside.trustedFile()).isEmpty();
        assertThat(outside.kubernetes().orElseThrow().tokenFile()).isEmpty();
    }

    @Test
    void the_manuals_example_finds_its_token_beside_the_configuration() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "a");

        assertThat(read(new Guide("docs/kubernetes-services.md").text("external"))
                        .kubernetes())
                .contains(new KubernetesSource(List.of("shop"), List.of(), true, List.of(), Optional.of(token), false));
    }

    @Test
    void a_mapping_gives_the_same_remote_as_one_line() throws IOException {
        assertThat(
                        read(
                                "remotes: {pods: {kind: kubernetes, namespace: shop, label: [a=b, c], addresses: external, node-host: [n1, n2]}}"))
                .isEqualTo(parse(
                        "kubernetes namespace=shop label=a=b label=c addresses=external node-host=n1 node-host=n2"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kubernetes namespace=b namespace=a namespace=b shared=true | a b",
                "kubernetes namespace=a,b,c Shared=TRUE | a b c",
                "namespaces=[a, b], kubernetes, shared=on | a b",
                "{kind: kubernetes, namespace: [a, b], shared: true} | a b",
                "{kind: kubernetes, namespaces: [a, 007, no], shared: yes} | 007 a no",
                "{kind: kubernetes, namespaces: 'a,b', shared: 'true'} | a b",
                "kubernetes namespace=* shared=true | *",
                "kubernetes namespace='*' shared=true | *",
                "{kind: kubernetes, namespace: '*', shared: true} | *"
            })
    void namespaces_and_sharing_have_several_spellings(String entry, String namespaces) throws IOException {
        KubernetesSource source =
                read("remotes:\n  pods: " + entry).kubernetes().orElseThrow();

        assertThat(String.join(" ", source.namespaces())).isEqualTo(namespaces);
        assertThat(source.isShared()).isTrue();
    }

    @Test
    void a_saved_copy_fits_only_the_same_selection() {
        assertThat(Stream.of(
                        "a", "b", "a,b", "*", "a label=x", "a addresses=external", "a addresses=external node-host=n"))
                .map(words -> parse("kubernetes namespace=" + words).sourceHash())
                .doesNotHaveDuplicates();
    }

    @Test
    void a_missing_token_names_the_value_of_the_chart() {
        Path missing = folder.resolve("missing");
        Remote remote = parse("kubernetes namespace=shop token-file=" + missing + " trusted-file=" + missing);

        assertThatThrownBy(() -> RemoteAccess.open(remote, NacosReader::new))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("remote pods: token-file: " + missing, "kubernetesRemote.namespaces");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kubernetes | must name a Kubernetes namespace",
                "kubernetes namespace=Shop | must name a Kubernetes namespace",
                "kubernetes namespace=a/b | must name a Kubernetes namespace",
                "kubernetes namespace=team-* | or be * for all",
                "kubernetes namespace=a namespace=* | remove it or the names",
                "kubernetes namespace=a shared | word 3 is neither an option",
                "kubernetes namespace=a, share=true | word 3 is neither an option",
                "kubernetes namespace=a shared=west | shared= takes true or false",
                "https://a shared=true | add the word kubernetes",
                "https://a namespace=a,b | namespace is given twice",
                "kubernetes namespace=a label=x=1,y=2 | repeat label=",
                "kubernetes namespace=a label=x:1 | label= takes KEY=VALUE",
                "kubernetes namespace=a addresses=nodes | takes pods or external",
                "kubernetes namespace=a node-host=n | no effect without addresses=external",
                "kubernetes namespace=a addresses=external node-host=n:80 | without a port",
                "kubernetes namespace=a https://a HTTP://b token-file=t | token-file needs URLs with https://",
                "kubernetes namespace=a https://u:p@a | takes no password",
                "kubernetes namespace=a credentials-file=f | takes no password",
                "kubernetes namespace=a group=G | group goes with a Nacos server only",
                "https://a token-file=t | add the word kubernetes"
            })
    void a_mistake_is_refused_with_its_fix(String words, String message) {
        assertThatThrownBy(() -> parse(words)).hasMessageContainingAll("remote pods: ", message);
    }
}
