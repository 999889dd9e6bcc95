package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.Lifecycle;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.State;

/**
 * Explains in the status why a member has no leader after the time of a normal election. State belongs to the loop of
 * the {@link EngineSupervisor}. Requests to the other members block, so they run on another loop.
 */
final class LeaderWatch {
    /** Number of {@link #check} calls without a leader, one a second, before the search for the reason. */
    private static final int PATIENCE = 4;

    private final RaftSettings settings;
    private final Lifecycle lifecycle;
    private final GroupJoiner joiner;
    private final Loop loop;
    private final Loop requests;
    private int checksWithoutLeader;
    private boolean isSearching;

    LeaderWatch(RaftSettings settings, Lifecycle lifecycle, GroupJoiner joiner, Loop loop, Loop requests) {
        this.settings = settings;
        this.lifecycle = lifecycle;
        this.joiner = joiner;
        this.loop = loop;
        this.requests = requests;
    }

    /** Called once a second. */
    void check(Engine running) {
        if (lifecycle.state() != State.RUNNING) {
            checksWithoutLeader = 0;
            return;
        }
        if (running.group().leaderId().isPresent()) {
            checksWithoutLeader = 0;
            lifecycle.become(State.RUNNING, "");
            return;
        }
        checksWithoutLeader++;
        if (checksWithoutLeader >= PATIENCE
                && !isSearching
                && running.group().members().size() > 1) {
            isSearching = true;
            requests.execute(() -> search(running));
        }
    }

    private void search(Engine running) {
        try {
            GroupSurvey survey = GroupSurvey.run(settings, running);
            loop.execute(() -> explain(running, survey));
        } finally {
            loop.execute(() -> isSearching = false);
        }
    }

    private void explain(Engine running, GroupSurvey survey) {
        if (lifecycle.state() != State.RUNNING || running.group().leaderId().isPresent()) {
            return;
        }
        survey.leaderWithout(settings.self())
                .ifPresentOrElse(
                        leader -> joiner.removed(running, leader.id()),
                        () -> lifecycle.become(State.RUNNING, survey.whyNoLeader()));
    }
}
