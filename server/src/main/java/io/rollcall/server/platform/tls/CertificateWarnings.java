package io.rollcall.server.platform.tls;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.tls.CertificatesInUse;
import io.rollcall.client.tls.PemFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds certificates that end soon, new files that the node refuses, and addresses of this node that its certificate
 * lacks, before connections fail. Confined to its loop, except for {@link #current} and {@link #find}.
 */
public final class CertificateWarnings {
    private static final Logger log = LoggerFactory.getLogger(CertificateWarnings.class);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int DAYS_BEFORE_END = 60;

    /** Files with a chain of certificates, which is useless once one of them has ended. */
    private static final List<Key<Optional<Path>>> CHAINS =
            List.of(Keys.TLS_CERTIFICATES_FILE, Keys.RAFT_CERTIFICATES_FILE);

    /** Files with authorities. One that ends is harmless if its successor is there. */
    private static final List<Key<Optional<Path>>> AUTHORITIES = List.of(
            Keys.TLS_TRUSTED_FILE,
            Keys.TLS_CLIENT_TRUSTED_FILE,
            Keys.RAFT_TRUSTED_FILE,
            Keys.EUREKA_PEERS_CERTIFICATES);

    private final Config config;
    private final InstantSource wall;
    private final Supplier<? extends Collection<String>> ownHosts;
    private final Map<Key<Optional<Path>>, Supplier<CertificatesInUse>> inUse = new ConcurrentHashMap<>();
    private volatile List<String> current = List.of();
    private volatile Optional<LocalDate> raftEnd = Optional.empty();

    /**
     * Creates the check, which a running node begins with {@link #start}.
     *
     * @param ownHosts returns the names and addresses by which other nodes call this one; may block
     */
    public CertificateWarnings(Config config, InstantSource wall, Supplier<? extends Collection<String>> ownHosts) {
        this.config = config;
        this.wall = wall;
        this.ownHosts = ownHosts;
    }

    /** Checks the certificates that the node has taken from a file, instead of the file. */
    public void follow(Key<Optional<Path>> file, Supplier<CertificatesInUse> taken) {
        inUse.put(file, taken);
    }

    /** Checks now and every minute, on a loop that may block. */
    public void start(Loop loop) {
        loop.execute(this::check);
        loop.after(INTERVAL, () -> start(loop));
    }

    public List<String> current() {
        return current;
    }

    /** The last day of the certificate for the Raft port; empty without one. */
    public Optional<LocalDate> raftEnd() {
        return raftEnd;
    }

    /** Logs each warning when it is new. One about an end changes, and is logged, every day. */
    void check() {
        List<String> found = find();
        found.stream().filter(warning -> !current.contains(warning)).forEach(log::warn);
        current = found;
    }

    /** Returns the warnings as of now. Blocks. */
    public List<String> find() {
        List<String> found = new ArrayList<>();
        CHAINS.forEach(key -> checkEnd(key, found));
        AUTHORITIES.forEach(key -> checkEnd(key, found));
        config.get(Keys.TLS_CERTIFICATES_FILE).ifPresent(file -> checkNames(file, found));
        return List.copyOf(found);
    }

    private void checkEnd(Key<Optional<Path>> key, List<String> found) {
        List<X509Certificate> byEnd = certificates(key).stream()
                .sorted(Comparator.comparing(X509Certificate::getNotAfter))
                .toList();
        if (byEnd.isEmpty()) {
            return;
        }
        if (key.equals(Keys.RAFT_CERTIFICATES_FILE)) {
            raftEnd = Optional.of(CertificateNames.of(byEnd.get(0)).end());
        }
        List<X509Certificate> needed = CHAINS.contains(key) ? byEnd : byEnd.subList(byEnd.size() - 1, byEnd.size());
        Instant now = wall.instant();
        Optional<String> refusal = inUse(key).refusal();
        if (refusal.isPresent()) {
            // A renewal has failed, so the end matters however far away it is.
            found.add(key.name() + ": the certificate in use" + when(needed.get(0), now)
                    + ". The node rejects its replacement, because " + refusal.get());
            return;
        }
        needed.stream()
                .filter(certificate -> endsSoon(certificate, now))
                .findFirst()
                .ifPresent(certificate -> found.add(key.name() + ": the certificate in "
                        + config.setting(key).text() + when(certificate, now)
                        + ". Replace the file; the node reads it without a restart"));
    }

    /** A short-lived certificate is renewed long after the 60 days have begun, so it warns only in its last quarter. */
    private static boolean endsSoon(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
        return daysBetween(now, end) <= DAYS_BEFORE_END && !now.isBefore(end.minus(life.dividedBy(4)));
    }

    private static String when(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        LocalDateTime time = LocalDateTime.ofInstant(end, ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        if (now.isAfter(end)) {
            return " ended on " + time.toLocalDate();
        }
        long days = daysBetween(now, end);
        return " ends on " + time.toLocalDate()
                + (days == 0 ? ", at " + time.toLocalTime() + " UTC" : ", in " + days + (days == 1 ? " day" : " days"));
    }

    private static long daysBetween(Instant from, Instant to) {
        return ChronoUnit.DAYS.between(from.truncatedTo(ChronoUnit.DAYS), to.truncatedTo(ChronoUnit.DAYS));
    }

    private void checkNames(Path file, List<String> found) {
        List<X509Certificate> chain = certificates(Keys.TLS_CERTIFICATES_FILE);
        if (chain.isEmpty() || TlsFiles.isForLookedUpName(config, chain.get(0))) {
            return;
        }
        CertificateNames names = CertificateNames.of(chain.get(0));
        List<String> missing =
                ownHosts.get().stream().filter(host -> !names.include(host)).toList();
        if (!missing.isEmpty()) {
            found.add(Keys.TLS_CERTIFICATES_FILE.name() + ": the certificate in " + file + " " + names
                    + ". It lacks " + String.join(", ", missing)
                    + ", by which peers calls this node, so other nodes reject it with https");
        }
    }

    private CertificatesInUse inUse(Key<Optional<Path>> key) {
        return inUse.getOrDefault(key, () -> CertificatesInUse.NONE).get();
    }

    private List<X509Certificate> certificates(Key<Optional<Path>> key) {
        List<X509Certificate> used = inUse(key).certificates();
        return used.isEmpty() ? inFile(config, key) : used;
    }

    /** Returns no certificates if the file is unusable: whoever opens it reports that. */
    public static List<X509Certificate> inFile(Config config, Key<Optional<Path>> key) {
        try {
            Optional<Path> file = config.get(key);
            return file.isPresent() ? PemFile.certificates(file.get()) : List.of();
        } catch (UnusableFileException reported) {
            return List.of();
        }
    }
}
