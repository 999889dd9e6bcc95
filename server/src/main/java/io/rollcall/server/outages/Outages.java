package io.rollcall.server.outages;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.liveness.ClusterHolds;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.RegistryCore;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Wires the verdicts to the registry and to the peers, and retires applications at all nodes. Thread-safe. */
public final class Outages {
    /** Tells the peers of a retirement. The sender has checked the operator's rights. */
    private static final PeerQuestion<Retirement, Retirement.Result> RETIRE = new PeerQuestion<>(
            "outage-end",
            TextCodec.of(
                    one -> ClusterVerdicts.CODEC.encode(new OutageNews(List.of(), List.of(), List.of(one))),
                    text -> ClusterVerdicts.CODEC
                            .decode(text)
                            .flatMap(news -> news.retirements().stream().findFirst())),
            TextCodec.ofNames(Retirement.Result.class));

    private final RegistryCore core;
    private final Config config;
    private final InstantSource wall;
    private final Supplier<Peers> peers;
    private final Verdicts verdicts;

    /** Follows the registry from now on. Create it before any instance is loaded. */
    public Outages(RegistryCore core, Config config, InstantSource wall, Supplier<Peers> peers) {
        this.core = core;
        this.config = config;
        this.wall = wall;
        this.peers = peers;
        verdicts = new Verdicts(core.publisher(), core.views(), core.pods(), wall, OutagePolicy.of(config));
        verdicts.follow(core.replica());
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    /** Begins to update the verdicts and to answer the peers. Call this before {@link ClusterHolds#start}. */
    public void start(
            BooleanSupplier isSynchronized,
            OwnStanding standing,
            ClusterHolds holds,
            Optional<OutageFile> file,
            StartSequence sequence) {
        VerdictUpdates updates = verdicts.start(
                isSynchronized, standing::mayBeCutOff, core.replica().expiry()::hasSilentNode);
        new ClusterVerdicts(updates, peers.get().questions(), file, config).follow(holds, sequence);
        peers.get().questions().answer(RETIRE, asked -> Optional.of(verdicts.retire(asked)));
    }

    /**
     * Ends the outage of an application at this node and its peers.
     *
     * @return completes on the executor; empty if no node that answers knows of an outage
     * @throws ProblemException if the application runs, or if a setting requires it
     */
    public CompletionStage<Optional<VerdictDocument.Retired>> retire(StoredName application, Executor executor) {
        var retirement = new Retirement(application, wall.millis());
        String name = Excerpt.of(application.shown());
        Retirement.Result own = verdicts.retire(retirement);
        if (own == Retirement.Result.RUNNING) {
            throw new ProblemException(
                    ProblemCode.NOT_RETIRED,
                    name + " has a healthy instance; stop it first, or deregister it if its process has ended");
        }
        if (own == Retirement.Result.REQUIRED) {
            throw new ProblemException(
                    ProblemCode.NOT_RETIRED,
                    "the setting outages.required names " + name + "; remove it there first, at every node");
        }
        return peers.get().questions().ask(RETIRE, retirement, executor).thenApply(answers -> retired(own, answers));
    }

    private static Optional<VerdictDocument.Retired> retired(
            Retirement.Result own, PeerAnswers<Retirement.Result> peers) {
        if (own == Retirement.Result.UNKNOWN && !peers.byNode().containsValue(Retirement.Result.RETIRED)) {
            return Optional.empty();
        }
        Set<String> unconfirmed = new TreeSet<>(peers.missing());
        peers.byNode().forEach((peer, result) -> {
            if (result == Retirement.Result.RUNNING || result == Retirement.Result.REQUIRED) {
                unconfirmed.add(peer);
            }
        });
        return Optional.of(new VerdictDocument.Retired(List.copyOf(unconfirmed)));
    }
}
