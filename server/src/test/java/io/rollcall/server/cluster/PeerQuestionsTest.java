package io.rollcall.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.wire.PeerAnswer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerQuestionsTest {
    private static final PeerQuestion<PeerQuestion.None, InstanceStatus> STATUS =
            PeerQuestion.withoutParameters("status", TextCodec.ofNames(InstanceStatus.class));

    private final PeerQuestions questions = new PeerQuestions((inquiry, whenAll) -> whenAll.accept(Map.of(
            "b", Optional.of(new PeerAnswer.Insight("UP")),
            "c", Optional.of(new PeerAnswer.Insight("OF_A_LATER_RELEASE")),
            "d", Optional.of(new PeerAnswer.Insight("")),
            "e", Optional.empty())));

    @Test
    void a_peer_without_a_readable_answer_is_missing() {
        assertThat(questions.ask(STATUS, PeerQuestion.None.NONE, Runnable::run))
                .isCompletedWithValue(
                        new PeerAnswers<>(Map.of("b", InstanceStatus.UP), List.of("c", "d", "e"), List.of("c", "d")));
    }

    @Test
    void a_second_handler_for_a_name_is_refused() {
        questions.answer(STATUS, none -> Optional.of(InstanceStatus.UP));

        assertThatIllegalStateException()
                .isThrownBy(() -> questions.answer(STATUS, none -> Optional.empty()))
                .withMessageEndingWith("status");
        assertThat(questions.dispatch("status")).isEqualTo("UP");
    }
}
