package io.rollcall.server.platform.access;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.access.WrongPasswords.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Checks chosen passwords on one thread, because each takes a tenth of a second of processor time. Thread-safe. */
final class PasswordChecks {
    /** Different passwords that may wait for their check. The last one then waits for 14 s. */
    static final int MOST_WAITING = 100;

    private final Supplier<KnownCallers> known;
    private final Loop thread;
    private final WrongPasswords wrong;
    private final Map<HeaderHash, CompletableFuture<Authentication>> waiting = new HashMap<>();

    PasswordChecks(Supplier<KnownCallers> known, Loop thread) {
        this.known = known;
        this.thread = thread;
        this.wrong = new WrongPasswords(thread::nanos);
    }

    /** Checks a password. Requests with the same one share the check. */
    synchronized CompletableFuture<Authentication> check(Source source, SentCredentials sent, HeaderHash hash) {
        CompletableFuture<Authentication> running = waiting.get(hash);
        if (running != null) {
            return running;
        }
        if (wrong.isWrong(hash, known.get().chosen(source.name()))) {
            return CompletableFuture.completedFuture(Authentication.Refused.UNKNOWN);
        }
        if (waiting.size() == MOST_WAITING) {
            return CompletableFuture.completedFuture(Authentication.Refused.BUSY);
        }
        if (!wrong.mayTry(source, hash)) {
            return CompletableFuture.completedFuture(Authentication.Refused.TOO_MANY_WRONG);
        }
        CompletableFuture<Authentication> result = new CompletableFuture<>();
        waiting.put(hash, result);
        thread.execute(() -> {
            Authentication authentication = Authentication.Refused.UNKNOWN;
            try {
                authentication = compare(source, sent, hash);
            } finally {
                synchronized (this) {
                    waiting.remove(hash);
                }
                result.complete(authentication);
            }
        });
        return result;
    }

    private Authentication compare(Source source, SentCredentials sent, HeaderHash hash) {
        KnownCallers now = known.get();
        List<AccessFile.Entry> lines = now.chosen(source.name());
        for (AccessFile.Entry line : lines) {
            if (line.secret().matches(sent.secret())) {
                now.remember(hash, line);
                synchronized (this) {
                    wrong.wasRight(source, hash);
                }
                // The file may have changed meanwhile.
                AccessFile.Entry current = known.get().current(line);
                return current == null ? Authentication.Refused.UNKNOWN : new Authentication.Known(current);
            }
        }
        synchronized (this) {
            wrong.wasWrong(hash, lines);
        }
        return Authentication.Refused.UNKNOWN;
    }
}
