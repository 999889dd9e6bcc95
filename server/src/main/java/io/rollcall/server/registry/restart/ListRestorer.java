package io.rollcall.server.registry.restart;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.registry.format.DataCenterCorrection;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the {@link ListFile} of the last run into the replica. It <i>loads</i> the records if it can. It <i>imports</i> the
 * listed instances instead if an earlier release wrote the file, if the node had other peers, or if the heap is too small.
 * One thread at a time may use it, but any thread may call {@link #isComplete} and {@link #hasList}.
 */
public final class ListRestorer {
    private static final Logger log = LoggerFactory.getLogger(ListRestorer.class);

    private final ListFile file;
    private final ListFile.Address address;
    private final List<String> peers;
    private final Duration leastStay;
    private final LastList list;

    private boolean needsImport;
    private boolean wasComplete;
    private volatile boolean hasAll;
    private volatile boolean hasList;

    public ListRestorer(ListFile file, ListFile.Address address, Config config, LastList list) {
        this.file = file;
        this.address = address;
        this.peers = peers(config);
        this.leastStay = config.get(Keys.RESTART_GRACE);
        this.list = list;
    }

    static List<String> peers(Config config) {
        return config.get(Keys.PEERS).stream().map(PeerSource::entry).distinct().toList();
    }

    /** Call it before the node answers any request. */
    public void load() {
        try (SavedList saved = file.open(address)) {
            file.requireWritable();
            wasComplete = file.isComplete();
            if (!wasComplete) {
                log.info(
                        "the saved registry may lack instances, because the last run ended within proxies.restart-grace");
            }
            RecordFormat.Commit commit = saved.commit().orElse(null);
            hasAll = commit != null
                    && isOfThisCluster(commit)
                    && list.load(commit.checkpoint(), saved::forEachKey, saved.downtime(), leastStay);
            if (hasAll) {
                log.info("this node has loaded its saved registry {}", file.path());
            } else if (peers.isEmpty() || (commit != null && ranAlone(commit))) {
                importAll(saved, namespace -> false);
            } else {
                needsImport = true;
            }
            hasList = true;
        } catch (NoSuchFileException none) {
            log.debug("the last run has left no list");
        } catch (IOException unusable) {
            ignore(unusable);
        }
    }

    /**
     * The retired incarnations of another cluster would delete the records of nodes with the same names. A node that moves
     * to another cluster may keep its own address, so one common entry counts only if it is a whole setting.
     */
    private boolean isOfThisCluster(RecordFormat.Commit commit) {
        long common = commit.peers().stream().filter(peers::contains).count();
        return commit.peers().equals(peers)
                || common > 1
                || (common == 1 && Math.min(peers.size(), commit.peers().size()) == 1);
    }

    /**
     * Imports a list that could not be loaded. Call it after the first sync, so that the peers' tombstones count.
     *
     * @param peerKnows whether a peer has supplied a complete registry
     * @param isProvided whether a Eureka server has supplied the instances of a namespace
     */
    public void importIfNeeded(boolean peerKnows, Predicate<Namespace> isProvided) {
        if (!needsImport) {
            return;
        }
        try (SavedList saved = file.open(address)) {
            boolean isOfThisCluster = saved.commit().map(this::isOfThisCluster).orElse(true);
            if (!peerKnows || (isOfThisCluster && list.mayCompletePeers(saved.downtime()))) {
                importAll(saved, isProvided);
            } else if (!isOfThisCluster) {
                log.warn(
                        "this node skips its saved registry {}, because the node had other peers then, and its new peers already have a registry; clients register again, but you must repeat drains and status overrides",
                        file.path());
            }
        } catch (IOException unusable) {
            ignore(unusable);
        }
    }

    /**
     * No peer has the list of a single node. Its import must precede all requests, or the peers would list a client that
     * registers again without its drain.
     */
    private static boolean ranAlone(RecordFormat.Commit commit) {
        long nodes = commit.checkpoint().homes().stream()
                .map(each -> each.home().name())
                .distinct()
                .count();
        return nodes == 1 || commit.peers().isEmpty();
    }

    private void importAll(SavedList saved, Predicate<Namespace> isProvided) throws IOException {
        LastList.Source<SavedInstance> missing = action -> saved.forEachListed(instance -> {
            if (!isProvided.test(Namespace.of(instance.key()))) {
                action.accept(DataCenterCorrection.of(instance));
            }
        });
        int leftOut = list.importAll(missing, saved.downtime(), leastStay);
        hasAll = leftOut == 0;
        String why = saved.commit()
                .map(commit -> isOfThisCluster(commit)
                        ? "the heap is too small for all of it"
                        : "the node had other peers then")
                .orElse("an earlier release wrote it");
        log.info("this node takes only the listed instances from its saved registry {}, because {}", file.path(), why);
        if (!hasAll) {
            log.warn(
                    "the heap has no room for {} instances of the saved registry; raise -Xmx in ROLLCALL_JAVA_OPTS",
                    leftOut);
        }
    }

    private void ignore(IOException unusable) {
        String why = unusable instanceof UnusableListException
                ? unusable.getMessage()
                : "it cannot be read (" + unusable + ")";
        log.warn(
                "this node ignores its saved registry {}, because {}; it copies from a peer, or clients register again",
                file.path(),
                why);
    }

    /** Whether {@link #load} has found a usable list, even one that it has not imported yet. */
    public boolean hasList() {
        return hasList;
    }

    /** Whether the replica has got a complete list. */
    public boolean isComplete() {
        return hasAll && wasComplete;
    }
}
