package io.rollcall.server.cli.setup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** A certificate authority: its key and certificate, as the bytes of a PKCS #12 file. */
@SuppressWarnings("ArrayRecordComponent") // never changed, never compared
record Authority(Keytool keytool, byte[] store) {
    private static final String OWN = "authority";
    private static final String SIGNED = "signed";
    private static final int DAYS = 7_300;

    /** Apple's systems accept no server certificate that lasts longer. */
    private static final int SIGNED_DAYS = 825;

    private static final char[] PASSWORD = Keytool.PASSWORD.toCharArray();

    /** A private key and its certificate, both in PEM. */
    record Identity(String key, String certificate) {}

    /** @param name distinguishes this authority from others in a list of trusted ones */
    static Authority create(Keytool keytool, String name) throws IOException {
        List<String> arguments = request(OWN, name, DAYS);
        arguments.addAll(List.of("-ext", "bc:critical=ca:true,pathlen:0", "-ext", "ku:critical=keyCertSign,cRLSign"));
        return new Authority(keytool, keytool.change(new byte[0], arguments));
    }

    private static List<String> request(String alias, String name, int days) {
        List<String> arguments = new ArrayList<>(List.of("-genkeypair", "-alias", alias, "-dname", "CN=" + name));
        arguments.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
        // The clocks of other machines may be behind.
        arguments.addAll(List.of("-startdate", "-1d", "-validity", Integer.toString(days)));
        return arguments;
    }

    /** Creates and signs a key for a server with these hosts, which may also use it as a client. */
    Identity sign(String name, List<Host> hosts) throws IOException {
        List<String> arguments = request(SIGNED, name, SIGNED_DAYS);
        String names = hosts.stream()
                .map(host -> (host.isIp() ? "ip:" : "dns:") + host.text())
                .collect(Collectors.joining(","));
        arguments.addAll(List.of("-signer", OWN, "-ext", "san=" + names));
        arguments.addAll(List.of("-ext", "ku:critical=digitalSignature", "-ext", "eku=serverAuth,clientAuth"));
        return identity(keytool.change(store, arguments), SIGNED);
    }

    /** Returns the authority's own certificate in PEM. */
    String certificate() throws IOException {
        return identity(store, OWN).certificate();
    }

    /** Returns a key store that trusts this authority. Java 8 can read it too. */
    byte[] trustStore() throws IOException {
        Path file = keytool.work().resolve("trusted.pem");
        Files.writeString(file, certificate());
        try {
            List<String> arguments = new ArrayList<>(List.of("-importcert", "-noprompt", "-alias", "rollcall"));
            arguments.addAll(List.of("-file", file.toString(), "-J-Dkeystore.pkcs12.macAlgorithm=HmacPBESHA1"));
            arguments.add("-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE");
            return keytool.change(new byte[0], arguments);
        } finally {
            Files.delete(file);
        }
    }

    private static Identity identity(byte[] store, String alias) throws IOException {
        try {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(new ByteArrayInputStream(store), PASSWORD);
            return new Identity(
                    pem(
                            "PRIVATE KEY",
                            Objects.requireNonNull(keys.getKey(alias, PASSWORD)).getEncoded()),
                    pem(
                            "CERTIFICATE",
                            Objects.requireNonNull(keys.getCertificate(alias)).getEncoded()));
        } catch (GeneralSecurityException unreadable) {
            throw new IOException("the key store has no entry " + alias, unreadable);
        }
    }

    private static String pem(String type, byte[] bytes) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }
}
