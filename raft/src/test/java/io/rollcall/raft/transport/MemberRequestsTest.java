package io.rollcall.raft.transport;

import static io.rollcall.raft.transport.link.Members.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.agreement.Fingerprint;
import io.rollcall.raft.entry.TableDigest;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.link.FailedRequestException;
import io.rollcall.raft.transport.link.MemberLink;
import io.rollcall.raft.transport.link.Members;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MemberRequestsTest {
    private static final byte[] GARBAGE = {127, 0, 127};
    private static final Fingerprint EMPTY =
            new Fingerprint(RaftSettings.groupId("test"), -1, TableDigest.EMPTY, false);

    @Test
    void a_request_for_the_commit_index_gets_a_heartbeat_and_bypasses_the_engine(@TempDir Path directory)
            throws Exception {
        try (Stores stores = new Stores(directory, 2)) {
            RaftStore follower = stores.election(Stores.NEVER).start("n1");
            stores.election(Duration.ofSeconds(2)).start("n0");
            EntryAppender appender = MemberRpc.of(Stores.server(stores.leader()))
                    .appender(RaftPeerId.valueOf("n1"))
                    .orElseThrow();
            long sent = appender.getCallId();
            // The engine would refuse a request that names no group.
            ReadIndexRequestProto request = ReadIndexRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder().setReplyId(ByteString.copyFromUtf8("n0")))
                    .build();

            assertThat(answer(MemberRpc.of(Stores.server(follower)).readIndexAsync(request)))
                    .isEqualTo(ReadIndexReplyProto.getDefaultInstance());

            Eventually.until("a heartbeat follows", () -> appender.getCallId() > sent);
        }
    }

    @Test
    void requests_that_a_member_does_not_understand_fail_with_the_reason(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 3)) {
            stores.start("n0");
            int port = stores.members().get(0).port();
            try (MemberLink link = Members.linkToStore(port, EMPTY.toBytes())) {
                Eventually.until(
                        "its port is open",
                        () -> link.open()
                                .handle((opened, failure) -> failure == null)
                                .get());

                assertThatThrownBy(() -> answer(link.request(77, GARBAGE)))
                        .cause()
                        .isInstanceOf(FailedRequestException.class)
                        .hasMessage("a request of the unknown kind 77");
                link.notice(GARBAGE);
                for (MemberCall call : MemberCall.values()) {
                    assertThatThrownBy(() -> answer(link.request(call.kind(), GARBAGE)))
                            .as("%s", call)
                            .hasCauseInstanceOf(FailedRequestException.class);
                }
                assertThat(link.isOpen()).isTrue();
            }
        }
    }
}
