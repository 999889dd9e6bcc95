package io.rollcall.server.platform.access;

import java.util.LinkedHashSet;
import java.util.Set;

/** An operator's change whose audit line waits for the outcome. Thread-safe. */
public final class AuditedChange {
    private static final int MOST_NAMED = 10;

    private final AuditLog audit;
    private final AuditLog.Sender sender;
    private final String request;
    private final Set<String> named = new LinkedHashSet<>();
    private int unnamed;
    private boolean isAnswered;
    private boolean isOmitted;

    /** @param request the method and the target of the request */
    public AuditedChange(AuditLog audit, AuditLog.Sender sender, String request) {
        this.audit = audit;
        this.sender = sender;
        this.request = request;
    }

    /** Adds an instance from the body of the request. The line names the first ten, and counts the others. */
    public synchronized void concerns(String instance) {
        if (named.size() < MOST_NAMED) {
            named.add(instance);
        } else {
            unnamed++;
        }
    }

    /** Drops the line of a request that only previews or waits, because clients repeat those often. */
    public synchronized void omit() {
        isOmitted = true;
    }

    /** Writes the line. */
    public synchronized void answered(int status) {
        isAnswered = true;
        write("answered " + status);
    }

    /** Writes a line if the connection closes first. The node may still make the change. */
    public synchronized void disconnected() {
        if (!isAnswered) {
            write("the connection closed before the answer");
        }
    }

    private void write(String outcome) {
        if (isOmitted) {
            return;
        }
        String instances = String.join(", ", named) + (unnamed == 0 ? "" : " and " + unnamed + " more");
        audit.changed(sender, named.isEmpty() ? request : request + " (" + instances + ")", outcome);
    }
}
