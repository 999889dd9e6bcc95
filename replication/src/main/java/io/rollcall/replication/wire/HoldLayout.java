package io.rollcall.replication.wire;

import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.HoldState.Conclusion;
import java.io.IOException;

/** The fields of a {@link HoldState} in messages. Most records have none, which is a single null. */
final class HoldLayout {
    private HoldLayout() {}

    static void write(HoldState hold, MessageWriter message) throws IOException {
        message.since(Releases.WITH_HOLDS, out -> {
            if (hold.equals(HoldState.NONE)) {
                out.text(null);
                return;
            }
            out.number(hold.number())
                    .text(hold.reason() == null ? null : hold.reason().name())
                    .text(hold.port().name())
                    .text(hold.conclusion().name());
            if (hold.origin() == null) {
                out.text(null);
            } else {
                out.node(hold.origin().writer()).number(hold.origin().seq());
            }
        });
    }

    static HoldState read(MessageReader message) throws IOException {
        return message.added(
                in -> in.isNull("hold")
                        ? HoldState.NONE
                        : new HoldState(
                                in.counted("number of a hold"),
                                in.isNull("reason of a hold") ? null : HoldReason.named(in.name("reason of a hold")),
                                HoldState.Port.named(in.name("state of the port")),
                                Conclusion.named(in.name("conclusion")),
                                in.isNull("origin") ? null : in.dot()),
                HoldState.NONE);
    }
}
