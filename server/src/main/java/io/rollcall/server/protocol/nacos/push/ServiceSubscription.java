package io.rollcall.server.protocol.nacos.push;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.registry.watch.CallerTable.Claim;
import org.jspecify.annotations.Nullable;

/** What one client has of one query. Guarded by its {@link Subscriber}, in whose ticks it counts times. */
final class ServiceSubscription {
    /** This object with its entries in the maps, without its query. */
    private static final int BYTES = 500;

    /** An answer and a push are handled by different threads of the client, so that an older answer can win. */
    private static final int OVERTAKING_TICKS = 2;

    /** The time that a client has may be this far ahead of the clock, as after several changes in one millisecond. */
    private static final long TOLERATED_LEAD_MILLIS = 1_000;

    final Subscriber subscriber;
    final ServiceQuery query;

    /** From the request that began the subscription. */
    final @Nullable Claim claim;

    /** Whether the client may lack the present listing. */
    boolean isDue;

    /** Whether the next push is sent even if its content is that of the last one. */
    boolean isInDoubt;

    /** Whether an answer, or a list from another node, may have won against the last push. */
    boolean mayBeOvertaken;

    /** The push that waits for its acknowledgement; 0 if none. */
    long pushId;

    long pushBytes;
    long pushedAt;
    long polledAt;
    long ticksBehind;

    private long sentDigest;
    private long sentMillis;
    private long answeredAt;

    ServiceSubscription(Subscriber subscriber, ServiceQuery query, @Nullable Claim claim) {
        this.subscriber = subscriber;
        this.query = query;
        this.claim = claim;
    }

    long bytes() {
        return (long) BYTES + query.bytes() + Claim.bytes(claim);
    }

    Namespace namespace() {
        return query.service().namespace();
    }

    boolean needsPush(ServiceListing listing) {
        return isInDoubt || listing.digest() != sentDigest;
    }

    /**
     * Gives a listing the time with which this client accepts it. Clients keep an older listing, but tell their listeners
     * nothing of it. So a change always gets a later time, and only a repetition follows a clock that was set back.
     */
    ServiceListing dated(ServiceListing listing) {
        long now = listing.refTime();
        if (listing.digest() != sentDigest) {
            return listing.at(Math.max(now, sentMillis + 1));
        }
        return isAheadOf(now) ? listing : listing.at(Math.max(now, sentMillis));
    }

    private boolean isAheadOf(long nowMillis) {
        return sentMillis > nowMillis + TOLERATED_LEAD_MILLIS;
    }

    /** Notes that the client gets a listing as the answer to a request, and returns it with its time. */
    ServiceListing answered(ServiceListing listing, long ticks) {
        ServiceListing dated = dated(listing);
        sentMillis = dated.refTime();
        answeredAt = ticks;
        return dated;
    }

    /** Notes that the client needs no push of this content. */
    void has(ServiceListing listing) {
        sentDigest = listing.digest();
    }

    void pushed(ServiceListing dated, long ticks) {
        mayBeOvertaken |= dated.digest() != sentDigest && ticks - answeredAt < OVERTAKING_TICKS;
        sentDigest = dated.digest();
        sentMillis = dated.refTime();
        isInDoubt = false;
        pushedAt = ticks;
    }

    /** Asks for a repetition if the last push may have been overtaken, or if its time is ahead of the clock. */
    void tick(long ticks, long nowMillis) {
        if (mayBeOvertaken && ticks - answeredAt >= OVERTAKING_TICKS) {
            mayBeOvertaken = false;
            isInDoubt = true;
        }
        isInDoubt |= isAheadOf(nowMillis);
    }
}
