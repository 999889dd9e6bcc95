package io.rollcall.server.cluster;

import io.rollcall.client.model.internal.Standing;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerLinks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Standing} of this node, computed from its last few checks. The node's own watchers get the best of these
 * results, and clients that look for a better node get the worst. Clients therefore do not move because of a short
 * fault, or because two nodes notice the same fault a second apart.
 *
 * <p>One thread checks, and any thread may read.
 */
public final class OwnStanding {

    private static final Logger log = LoggerFactory.getLogger(OwnStanding.class);

    private static final int KEPT_CHECKS = 3;

    private final Consumer<Standing> whenChanged;
    private volatile List<Standing> results = Collections.nCopies(KEPT_CHECKS, Standing.CURRENT);
    private long checks;

    public OwnStanding(Consumer<Standing> whenChanged) {
        this.whenChanged = whenChanged;
    }

    /**
     * The best of the recent results. The node sends it to its watchers, so that a brief fault does not make them
     * leave.
     */
    public Standing announced() {
        return Collections.min(results);
    }

    /**
     * The worst of the recent results. It applies to clients that look for a better node, so that they move here only
     * if this node is stable.
     */
    public Standing offered() {
        return Collections.max(results);
    }

    /** Ignores a brief fault, such as the start of one peer while another is silent. */
    public boolean isCutOff() {
        return announced() == Standing.CUT_OFF;
    }

    public boolean mayBeCutOff() {
        return offered() == Standing.CUT_OFF;
    }

    /**
     * Must be called once a second while the node is synchronized.
     *
     * @param staleBecause why the persistent entries may be old; empty if they are up to date
     */
    public void check(ClusterView view, String staleBecause) {
        Standing before = announced();
        Standing found = isInMinority(view)
                ? Standing.CUT_OFF
                : staleBecause.isEmpty() ? Standing.CURRENT : Standing.OLD_ENTRIES;
        checks++;
        List<Standing> latest = new ArrayList<>(results);
        latest.remove(0);
        latest.add(found);
        // If no peer calls this node, report CUT_OFF at once. The replicator has already waited before it said so.
        results = view.replicatorReady() ? latest : Collections.nCopies(KEPT_CHECKS, Standing.CUT_OFF);
        if (announced() != before) {
            whenChanged.accept(announced());
            logChange();
        }
    }

    private boolean isInMinority(ClusterView view) {
        // Peers need some seconds to call a node that has just started.
        boolean isNew = checks < PeerLinks.SILENT_AFTER.toSeconds();
        return PeerCensus.of(view).isMinority(isNew ? PeerCensus.Contact.ONE_WAY : PeerCensus.Contact.BOTH_WAYS);
    }

    private void logChange() {
        switch (announced()) {
            case CURRENT -> log.info("this node tells its watchers that it is up to date again");
            case OLD_ENTRIES ->
                log.warn(
                        "this node tells its watchers that its persistent entries may be old; look at rollcall raft status");
            case CUT_OFF ->
                log.warn("this node tells its watchers that it is cut off from most nodes; look at rollcall cluster");
        }
    }
}
