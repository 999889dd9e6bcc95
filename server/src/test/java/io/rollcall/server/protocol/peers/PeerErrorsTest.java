package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.replication.peer.PeerReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerErrorsTest {
    @ParameterizedTest
    @EnumSource
    void only_a_refused_connection_reaches_the_replication_as_a_refusal(HttpFailure.Cause cause) {
        PeerReply.Failed reply = PeerErrors.reply(new HttpFailure(cause, "it failed"));

        assertThat(reply.cause() == PeerReply.Cause.REFUSED).isEqualTo(cause == HttpFailure.Cause.REFUSED);
    }
}
