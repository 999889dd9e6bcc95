package io.rollcall.server.platform.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The wrong passwords of the last minute. A repeated one costs no check, and an address cannot try many for one name. A
 * client that repeats one wrong password counts once, so it does not lock out others behind the same address. Not
 * thread-safe.
 */
final class WrongPasswords {
    /** How many different passwords an address may try for a name in a minute. */
    static final int MOST_TRIED = 10;

    private static final Duration REMEMBERED = Duration.ofMinutes(1);
    private static final int MOST_REMEMBERED = 10_000;

    /** The lines that a password was compared with. It may be right if the name has others now. */
    private final Cache<HeaderHash, List<AccessFile.Entry>> wrong;

    private final Cache<Source, Set<HeaderHash>> tried;

    /** Where passwords for a name come from. */
    record Source(InetAddress address, String name) {}

    WrongPasswords(LongSupplier nanos) {
        wrong = cache(nanos);
        tried = cache(nanos);
    }

    private static <K, V> Cache<K, V> cache(LongSupplier nanos) {
        return Caffeine.newBuilder()
                .expireAfterWrite(REMEMBERED)
                .maximumSize(MOST_REMEMBERED)
                .ticker(nanos::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    boolean isWrong(HeaderHash hash, List<AccessFile.Entry> lines) {
        return lines.equals(wrong.getIfPresent(hash));
    }

    /** Counts a password that is to be checked, unless its source has tried too many others. */
    boolean mayTry(Source source, HeaderHash hash) {
        Set<HeaderHash> passwords = tried.get(source, _ -> new HashSet<>());
        return passwords.contains(hash) || (passwords.size() < MOST_TRIED && passwords.add(hash));
    }

    void wasWrong(HeaderHash hash, List<AccessFile.Entry> lines) {
        wrong.put(hash, lines);
    }

    void wasRight(Source source, HeaderHash hash) {
        Set<HeaderHash> passwords = tried.getIfPresent(source);
        if (passwords != null) {
            passwords.remove(hash);
        }
    }
}
