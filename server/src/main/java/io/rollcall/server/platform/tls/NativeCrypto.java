package io.rollcall.server.platform.tls;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node uses its native libraries: {@link BoringSsl} for TLS with clients, and {@link
 * NativeSignatures}. Wherever they would not do what the JDK does, the node uses the JDK and logs why. Thread-safe.
 */
final class NativeCrypto {
    private static final Logger log = LoggerFactory.getLogger(NativeCrypto.class);

    private static final Set<String> OWN_PROVIDERS =
            Set.of("SunJSSE", "SunEC", "SunRsaSign", "SunJCE", NativeSignatures.NAME);

    /** System properties that only the JDK's TLS server follows. */
    private static final Pattern TLS_PROPERTY = Pattern.compile("jdk\\.tls\\.(?!client\\.).*|javax\\.net\\.debug");

    private final String setting;
    private final boolean asksForCertificates;
    private final boolean verifiesSignatures;

    /** These three are guarded by this. */
    private boolean isChecked;

    private boolean isOn;
    private final Set<String> failedLibraries = new HashSet<>();

    NativeCrypto(Config config) {
        setting = config.get(Keys.TLS_PROVIDER);
        asksForCertificates = config.get(Keys.TLS_CLIENT_TRUSTED_FILE).isPresent();
        verifiesSignatures = asksForCertificates || !config.get(Keys.ISSUERS).isEmpty();
    }

    /** Whether BoringSSL serves the clients. The first call loads it, which takes some tenths of a second. */
    synchronized boolean hasEngine() {
        // BoringSSL takes no client certificate with a key of P-521, EdDSA or RSASSA-PSS, and the JDK does.
        return (setting.equals("native") || !asksForCertificates) && loads("BoringSSL", () -> BoringSsl.load());
    }

    void loadEngine() {
        if (hasEngine()) {
            log.info("this node has loaded BoringSSL for TLS");
        }
    }

    /** Changes the security providers of the whole process, if the node verifies tokens or certificates. */
    synchronized void installSignatures() {
        if (verifiesSignatures && loads("Conscrypt", () -> Security.insertProviderAt(new NativeSignatures(), 1))) {
            log.info("this node verifies signatures with Conscrypt");
        }
    }

    private boolean loads(String library, Runnable load) {
        if (!isChecked && !setting.equals("jdk")) {
            isChecked = true;
            isOn = true;
            platformProblem(System.getProperties(), mappedFiles())
                    .or(NativeCrypto::userChoice)
                    .ifPresent(this::useJdk);
        }
        if (!isOn || failedLibraries.contains(library)) {
            return false;
        }
        try {
            load.run();
            return true;
        } catch (LinkageError | RuntimeException failed) {
            failedLibraries.add(library);
            log.debug("{} failed to load", library, failed);
            log.info(
                    "this node uses the slower cryptography of Java in place of {}, which cannot be loaded ({}). If the"
                            + " cause is the directory {}, set -Djava.io.tmpdir to a writable one that is mounted without noexec",
                    library,
                    firstCause(failed).toString(),
                    System.getProperty("java.io.tmpdir"));
            return false;
        }
    }

    /** Netty tries several file names, and suppresses their errors in one exception. The first name is that in the jar. */
    private static Throwable firstCause(Throwable failure) {
        Throwable cause = failure instanceof IllegalArgumentException && failure.getSuppressed().length > 0
                ? failure.getSuppressed()[0]
                : failure.getCause();
        return cause == null ? failure : firstCause(cause);
    }

    private void useJdk(String why) {
        isOn = false;
        log.info("this node uses the slower cryptography of Java, because {}", why);
    }

    /** With musl, the attempt to load a library for glibc can crash the JVM. */
    static Optional<String> platformProblem(Properties system, String mappedFiles) {
        boolean fits = "Linux".equals(system.getProperty("os.name"))
                && Set.of("amd64", "aarch64").contains(system.getProperty("os.arch"))
                && !mappedFiles.contains("/ld-musl-");
        return fits ? Optional.empty() : Optional.of("its native libraries need Linux with glibc, on x86-64 or ARM64");
    }

    static String mappedFiles() {
        try {
            return Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1);
        } catch (IOException notLinux) {
            return "";
        }
    }

    /** Finds a setting of the JVM that the native libraries would ignore, such as a FIPS provider. */
    private static Optional<String> userChoice() {
        try {
            for (Provider first : List.of(
                    SSLContext.getInstance("TLS").getProvider(),
                    Signature.getInstance("SHA256withECDSA").getProvider(),
                    Signature.getInstance("SHA256withRSA").getProvider(),
                    Cipher.getInstance("AES/GCM/NoPadding").getProvider())) {
                if (!OWN_PROVIDERS.contains(first.getName())) {
                    return Optional.of("the JVM prefers the security provider " + first.getName());
                }
            }
            for (String property : new TreeSet<>(System.getProperties().stringPropertyNames())) {
                if (TLS_PROPERTY.matcher(property).matches()) {
                    return Optional.of("the system property " + property + " is set");
                }
            }
            return TlsPolicy.entryThatNeedsJdk(Objects.requireNonNullElse(Security.getProperty(TlsPolicy.PROPERTY), ""))
                    .map(entry -> TlsPolicy.PROPERTY + " has '" + entry + "', which BoringSSL might ignore");
        } catch (GeneralSecurityException restricted) {
            return Optional.of("the JVM restricts its algorithms: " + restricted.getMessage());
        }
    }
}
