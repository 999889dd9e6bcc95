package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.internal.net.ClientTls;
import io.rollcall.client.model.Instance;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.conscrypt.Conscrypt;

/**
 * The credentials with which a fleet renews: a password, tokens and a certificate. Also creates the settings of a node
 * that accepts them.
 */
public final class FleetLogins {
    /** This URL is never called, because the node reads the issuer's keys from a file. */
    private static final String ISSUER = "https://kubernetes.cluster.invalid";

    /** Without its second compiler, the JDK needs minutes to sign a fleet's tokens. */
    private static final Provider SIGNER = Conscrypt.newProvider();

    private static final String KEY_ID = "k".repeat(43);
    private static final String ROLE = "register=ORDERS-SERVICE-*";

    private final String secret = GeneratedSecret.generate(new SplittableRandom(1));
    private final Path folder;
    private final TestAuthority authority;
    private final KeyPair keys;

    public FleetLogins(Path folder) {
        this.folder = folder;
        authority = TestAuthority.create(folder, "authority");
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", SIGNER);
            generator.initialize(2_048);
            keys = generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has RSA", impossible);
        }
    }

    /** Returns the settings of a node that accepts the password and the tokens. */
    public String[] tokenNode() throws IOException {
        byte[] signed = ((RSAPublicKey) keys.getPublic()).getModulus().toByteArray();
        Path keySet = Files.writeString(
                folder.resolve("keys.json"),
                "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"%s\",\"e\":\"AQAB\",\"n\":\"%s\"}]}"
                        .formatted(KEY_ID, encode(Arrays.copyOfRange(signed, 1, signed.length))));
        return node(
                "pods register={app} kube:sub=system:serviceaccount:shop:{app}",
                "--issuers=kube=" + ISSUER + " audience=rollcall keys=" + keySet);
    }

    /** Returns the settings of a node that accepts the password and the certificates of {@link #authority}. */
    public String[] certificateNode() throws IOException {
        return node(
                "hosts " + ROLE + " certificate:dns=localhost", "--tls.client-trusted-file=" + authority.certificate());
    }

    public String[] passwordNode() throws IOException {
        return node("");
    }

    /** Adds TLS to the settings of a node. It still answers plain HTTP. */
    public String[] withTls(TestIdentity own, String... settings) {
        return Stream.concat(
                        Stream.of(settings),
                        Stream.of(
                                "--tls.key-file=" + own.key(),
                                "--tls.certificates-file=" + own.certificate(),
                                "--tls.required=false"))
                .toArray(String[]::new);
    }

    public TestAuthority authority() {
        return authority;
    }

    /** The password of the login {@code clients}. */
    public String password() {
        return secret;
    }

    public String passwordHeader() {
        return CredentialsFile.basic("clients:" + secret);
    }

    /**
     * Returns the flags of a node whose access file has the password and {@code line}. The node refuses anonymous
     * callers, so a renewal fails if the node ignores its credentials.
     */
    private String[] node(String line, String... more) throws IOException {
        Path file = Files.createTempFile(folder, "access", "");
        AccessFile.EMPTY
                .with(new AccessFile.Entry(Identity.parse("clients", ROLE), GeneratedSecret.of(secret)))
                .write(file);
        Files.writeString(file, Files.readString(file) + line + "\n");
        return Stream.concat(
                        Stream.of("--access.file=" + file, "--data-dir=" + Files.createTempDirectory(folder, "data")),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    public LoadRequest[] withPassword(LoadRequest[] requests) {
        String header = "Authorization: " + passwordHeader();
        return Stream.of(requests).map(request -> request.withHeader(header)).toArray(LoadRequest[]::new);
    }

    /** Each instance has its own token, as each pod has. */
    LoadRequest[] renewalsWithTokens(Fleet fleet) {
        return LoadRequest.scattered(
                fleet, instance -> LoadRequest.renew(instance).withHeader("Authorization: Bearer " + token(instance)));
    }

    Protocol https() throws IOException {
        return Protocol.https(TrustedFile.open(authority.certificate()).context());
    }

    Protocol httpsWithCertificate() throws IOException {
        TestIdentity own = authority.issue("orders");
        return Protocol.https(ClientTls.of(
                        Optional.of(TrustedFile.open(authority.certificate())),
                        Optional.of(IdentityFiles.open(own.key(), own.certificate())))
                .get()
                .orElseThrow());
    }

    public String token(Instance instance) {
        long now = Instant.now().getEpochSecond();
        String header = "{\"alg\":\"RS256\",\"kid\":\"" + KEY_ID + "\"}";
        // The claims of a pod's service account in Kubernetes.
        String claims = """
            {"aud":["rollcall"],"exp":%2$d,"iat":%1$d,"iss":"%3$s","jti":"%4$s","kubernetes.io":{"namespace":"shop",\
            "node":{"name":"worker-17","uid":"%4$s"},"pod":{"name":"%5$s-7d9c6b5f4-x2x7q","uid":"%4$s"},\
            "serviceaccount":{"name":"%5$s","uid":"%4$s"}},"nbf":%1$d,"sub":"system:serviceaccount:shop:%5$s"}""".formatted(
                        now,
                        now + Duration.ofDays(1).toSeconds(),
                        ISSUER,
                        UUID.randomUUID(),
                        instance.app().toLowerCase(Locale.ROOT));
        String content =
                encode(header.getBytes(StandardCharsets.UTF_8)) + "." + encode(claims.getBytes(StandardCharsets.UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA", SIGNER);
            signature.initSign(keys.getPrivate());
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java runtime has RSA", impossible);
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
