package io.rollcall.server.platform.issuers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Sha256;
import io.rollcall.testkit.HttpAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests several entries with one issuer URL. Only the entry {@code kube} has lines in the access file. */
@Tag("system")
class SharedUrlTest {
    @AutoClose
    private final IssuerNode kube;

    @AutoClose
    private final TestIssuer other;

    private final String otherEntry;

    SharedUrlTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
        other = new TestIssuer(kube.time);
        otherEntry = kube.issuer.entry("other") + " keys=" + other.url() + "/keys";
    }

    private void startBoth() {
        kube.startWith(otherEntry + ";" + kube.issuer.entry("kube"));
    }

    private HttpAnswer renewWithKeyOf(TestIssuer signer) {
        return kube.renew(signer.sign(kube.claims()));
    }

    private Path fileOfRelease6() throws IOException {
        byte[] hash = Sha256.newDigest().digest(kube.issuer.url().getBytes(StandardCharsets.UTF_8));
        return Files.createDirectories(kube.folder.resolve("data"))
                .resolve("steered+keys-" + HexFormat.of().formatHex(hash, 0, 16));
    }

    @Test
    void the_audience_selects_the_entry() {
        kube.startWith("people=" + kube.issuer.url() + " audience=page;" + kube.issuer.entry("kube"));
        Map<String, Object> claims = kube.claims();
        kube.renew(kube.issuer.sign(claims)).expect(200);

        claims.put("aud", List.of("rollcall", "page"));
        kube.renew(kube.issuer.sign(claims)).expectProblem(403, "people:pod:orders");
        claims.put("aud", "third");
        kube.renew(kube.issuer.sign(claims)).expectProblem(401, "needs page or rollcall");
    }

    @Test
    void the_key_selects_the_entry_also_after_a_restart_without_providers() {
        startBoth();
        kube.issuer.fail();
        other.fail();
        startBoth();

        renewWithKeyOf(kube.issuer).expect(200);
        renewWithKeyOf(other).expectProblem(403, "other:pod:orders");
    }

    @Test
    void a_new_key_counts_while_the_other_provider_is_down() {
        other.fail();
        startBoth();
        kube.issuer.publish(TestIssuer.newKey("second"));

        renewWithKeyOf(kube.issuer).expect(200);
        renewWithKeyOf(other).expectProblem(503, "issuer other");
    }

    @Test
    void an_entry_does_not_inherit_the_keys_of_a_removed_one() {
        kube.startWith(otherEntry);
        kube.issuer.fail();
        kube.start("");

        renewWithKeyOf(other).expect(503);
    }

    @Test
    void the_file_of_release_6_counts_only_while_its_url_has_one_source() throws IOException {
        Files.writeString(fileOfRelease6(), kube.issuer.keySet());
        kube.issuer.fail();
        other.fail();

        kube.start("");
        renewWithKeyOf(kube.issuer).expect(200);
        startBoth();
        renewWithKeyOf(kube.issuer).expect(503);
    }

    @Test
    void the_first_save_deletes_the_file_of_release_6() throws IOException {
        Files.writeString(fileOfRelease6(), other.keySet());

        kube.start("");
        assertThat(fileOfRelease6()).doesNotExist();
        kube.issuer.fail();
        kube.start("");

        renewWithKeyOf(kube.issuer).expect(200);
    }

    @Test
    void a_node_ignores_the_rollback_copy_of_release_7() throws IOException {
        kube.start("");
        Files.writeString(fileOfRelease6(), "{\"copy\":true," + other.keySet().substring(1));
        kube.issuer.fail();
        kube.start("");

        renewWithKeyOf(kube.issuer).expect(200);
    }

    @Test
    void an_unknown_field_of_saved_keys_is_skipped() throws IOException {
        Files.writeString(
                fileOfRelease6(), "{\"later\":[1]," + kube.issuer.keySet().substring(1));
        kube.issuer.fail();
        kube.start("");

        renewWithKeyOf(kube.issuer).expect(200);
    }
}
