package io.rollcall.raft.transport;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;

/**
 * How well a member could lead.
 *
 * @param hasRoom whether its disk takes writes
 * @param served how many members could send it their writes: itself, and those with a link in both directions
 */
public record Fitness(boolean hasRoom, long served) {
    /**
     * Whether this member should replace the leader of a group of this size. It must be strictly better, so that
     * members do not pass the leadership back and forth.
     */
    public boolean isBetterThan(Fitness leader, int members) {
        boolean mayWin = served > members / 2;
        return hasRoom && mayWin && (!leader.hasRoom || served > leader.served);
    }

    public static Fitness read(byte[] bytes) throws IOException {
        RaftRpcReplyProto reply = RaftRpcReplyProto.parseFrom(bytes);
        return new Fitness(reply.getSuccess(), reply.getCallId());
    }

    byte[] toBytes() {
        return RaftRpcReplyProto.newBuilder()
                .setSuccess(hasRoom)
                .setCallId(served)
                .build()
                .toByteArray();
    }
}
