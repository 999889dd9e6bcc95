package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs, once for each application, that {@code lease.longest} cuts its leases. Guarded by the
 * {@link io.rollcall.replication.replica.Replica}'s lock.
 */
public final class CutLeases {
    private static final Logger log = LoggerFactory.getLogger(CutLeases.class);

    /** Limits the memory for names, and the lines that clients can cause. */
    private static final int MOST_LOGGED = 1_000;

    /** A node's log leaves out all but ten warnings of one statement a minute, so further lines are no warnings. */
    private static final int MOST_WARNINGS = 10;

    private final long longestSeconds;
    private final Set<String> logged = new HashSet<>();

    public CutLeases(Duration longest) {
        this.longestSeconds = longest.toSeconds();
    }

    /** Examines the terms that a registration at this node asks for. */
    public void asked(InstanceKey key, LeaseTerms terms) {
        if (terms.durationSeconds() <= longestSeconds || logged.size() == MOST_LOGGED || !logged.add(key.app())) {
            return;
        }
        log.atLevel(logged.size() <= MOST_WARNINGS ? Level.WARN : Level.INFO)
                .log(
                        "{} asks for a lease of {} s, and lease.longest cuts it to {} s. An instance that does not renew within"
                                + " that time is evicted. Raise lease.longest (at most 24h), or let the client renew sooner",
                        key.app(),
                        terms.durationSeconds(),
                        longestSeconds);
    }
}
