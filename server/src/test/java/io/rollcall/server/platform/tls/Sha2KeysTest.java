package io.rollcall.server.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests write their own ClientHello of TLS 1.2, because the policy of a JDK may forbid its client to offer SHA-1. */
@Tag("system")
class Sha2KeysTest {
    private static final int ALERT = 21;
    private static final byte SERVER_KEY_EXCHANGE = 12;

    private final TestAuthority authority;

    Sha2KeysTest(@TempDir Path folder) {
        NativeCryptoTest.assumeLibraries();
        authority = TestAuthority.create(folder, "authority");
    }

    /** The first byte of a code is the hash: 02 for SHA-1, 04 to 06 for SHA-2. The second is 01 for RSA, 03 for ECDSA. */
    @ParameterizedTest
    @CsvSource({
        "RSA, 2048, 0201",
        "RSA, 2048, ''",
        "RSA, 2048, 0403 0201",
        "RSA, 1024, 0806 0201",
        "EC, 256, 0203",
        "EC, 256, ''",
        "EC, 256, 0401 0203"
    })
    void the_native_engine_refuses_to_sign_with_sha_1(String key, int bits, String offered) throws IOException {
        try (CapturedLog log = new CapturedLog("io.rollcall.server.platform.http.connections.HandshakeFailures");
                LocalNode node = node(key, bits)) {
            assertThat(signature(node, offered)).isEqualTo("none");
            Eventually.asserted(
                    () -> assertThat(log.lines()).anyMatch(line -> line.contains("a signature with SHA-1")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RSA, 2048, 0201 0401, 0401",
        "RSA, 2048, 0201 0805, 0805",
        "RSA, 2048, 0601, 0601",
        "EC, 256, 0203 fefe 0503, 0503"
    })
    void a_client_that_offers_sha_2_gets_it(String key, int bits, String offered, String chosen) throws IOException {
        try (LocalNode node = node(key, bits)) {
            assertThat(signature(node, offered)).isEqualTo(chosen);
        }
    }

    private LocalNode node(String key, int bits) {
        TestIdentity own = authority.issueWithKey("node", key, bits);
        return new LocalNode("tls.key-file=" + own.key(), "tls.certificates-file=" + own.certificate());
    }

    /** Returns the code of the algorithm with which the node signs its key exchange. */
    private static String signature(LocalNode node, String offered) throws IOException {
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send(hello(offered.replace(" ", "")));
            DataInputStream in = new DataInputStream(connection.socket().getInputStream());
            // BoringSSL gives each message a record of its own.
            while (in.readNBytes(3)[0] != ALERT) {
                ByteBuffer message = ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort()));
                if (message.get(0) == SERVER_KEY_EXCHANGE) {
                    int pointLength = message.get(7);
                    return HexFormat.of().toHexDigits(message.getShort(8 + pointLength));
                }
            }
            return "none";
        }
    }

    private static byte[] hello(String signatures) {
        String versionRandomAndSession = "0303" + "00".repeat(32) + "00";
        String suitesAndCompression = sized("c02b" + "c02f") + "0100";
        String extensions =
                "000a" + sized(sized("0017")) + (signatures.isEmpty() ? "" : "000d" + sized(sized(signatures)));
        return HexFormat.of()
                .parseHex("160301"
                        + sized("0100" + sized(versionRandomAndSession + suitesAndCompression + sized(extensions))));
    }

    private static String sized(String hex) {
        return HexFormat.of().toHexDigits((short) (hex.length() / 2)) + hex;
    }
}
