package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

/** The leader has the entries 0 to 9, and a follower that has confirmed 0 to 5 refuses a request. */
class SendingRoundsTest {
    private final AtomicLong matched = new AtomicLong(5);
    private final AtomicLong next = new AtomicLong(6);

    private final SendingRounds rounds = new SendingRounds(
            fake(FollowerInfo.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "getMatchIndex" -> matched.get();
                case "getNextIndex" -> next.get();
                case "setSnapshotIndex" -> matched.getAndSet((Long) arguments[0]);
                case "setNextIndex" -> next.getAndSet((Long) arguments[0]);
                default -> null;
            }),
            fake(RaftLog.class, (proxy, method, arguments) -> 10L));

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    /** The follower has committed the entries 0 to 2, and asks for entry 3. */
    private void refuseEntriesAfter(long previous) {
        var reply = AppendEntriesReplyProto.newBuilder().setFollowerCommit(2).setNextIndex(3);
        rounds.refused(rounds.current(), matched.get(), previous, reply.build());
        rounds.followAnswers();
    }

    @Test
    void a_follower_that_lacks_a_confirmed_entry_gets_its_entries_again() {
        refuseEntriesAfter(5);

        assertThat(matched).hasValue(RaftLog.INVALID_LOG_INDEX);
        assertThat(next).hasValue(3);
    }

    @Test
    void a_follower_that_refuses_a_repetition_of_committed_entries_keeps_its_progress() {
        refuseEntriesAfter(1);

        assertThat(matched).hasValue(5);
        assertThat(next).hasValue(6);
    }
}
