package io.rollcall.server.platform.access.proof;

import io.rollcall.client.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tokens that a logout has revoked, until they expire. An account and an expiry identify a token, because the format
 * that release 8 accepts has no room for an ID. The table needs at most 3 MB of heap. Thread-safe.
 */
public final class Logouts {
    /** An account with this many logouts also loses all tokens that expire before those. No other account is affected. */
    public static final int MOST_PER_ACCOUNT = 16;

    private static final int MOST_ACCOUNTS = 2_000;

    /** Both kinds of login tokens begin with their use, their expiry and their account. */
    private static final Pattern TOKEN = Pattern.compile("[a-z]+\\.([0-9]{1,12})\\.([^.]+)\\.");

    /** The hash of an account, and an expiry in seconds since the epoch. */
    private static final Pattern ROW = Pattern.compile("^([0-9a-f]{16}) ([0-9]{1,12})$", Pattern.MULTILINE);

    private final InstantSource wall;
    private final Map<String, NavigableSet<Long>> expiries = new TreeMap<>();

    public Logouts(InstantSource wall) {
        this.wall = wall;
    }

    public synchronized boolean contains(String token) {
        Matcher parts = TOKEN.matcher(token);
        NavigableSet<Long> revoked = expiries.isEmpty() || !parts.lookingAt() ? null : expiries.get(account(parts));
        if (revoked == null) {
            return false;
        }
        long expiry = Long.parseLong(parts.group(1));
        return revoked.contains(expiry) || (revoked.size() == MOST_PER_ACCOUNT && expiry < revoked.first());
    }

    /** Revokes a token that the caller has verified. Returns false if the table is full. */
    public synchronized boolean add(String token) {
        Matcher parts = TOKEN.matcher(token);
        return parts.lookingAt() && add(account(parts), Long.parseLong(parts.group(1)));
    }

    private boolean add(String account, long expiry) {
        if (expiries.size() == MOST_ACCOUNTS && !expiries.containsKey(account)) {
            return false;
        }
        NavigableSet<Long> revoked = expiries.computeIfAbsent(account, first -> new TreeSet<>());
        revoked.add(expiry);
        if (revoked.size() > MOST_PER_ACCOUNT) {
            revoked.pollFirst();
        }
        return true;
    }

    private static String account(Matcher token) {
        return HexFormat.of()
                .formatHex(Sha256.newDigest().digest(token.group(2).getBytes(StandardCharsets.UTF_8)), 0, 8);
    }

    /** Adds the {@link #rows} of another node or of an earlier process. Skips lines of any other form. */
    public synchronized void merge(String rows) {
        ROW.matcher(rows).results().forEach(row -> add(row.group(1), Long.parseLong(row.group(2))));
    }

    /** Forgets the expired tokens, and returns one line for each other. */
    public synchronized String rows() {
        long now = wall.instant().getEpochSecond();
        expiries.values().forEach(revoked -> revoked.headSet(now).clear());
        expiries.values().removeIf(NavigableSet::isEmpty);
        return expiries.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(expiry -> each.getKey() + " " + expiry + "\n"))
                .collect(Collectors.joining());
    }
}
