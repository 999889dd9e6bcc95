package io.rollcall.server.protocol.eureka;

import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.server.platform.http.guard.RequestAuthor;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.protocol.ChangeResponses;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.history.ChangeAuthor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.glassfish.grizzly.http.HttpRequestPacket;

/** What the fast paths for changes share. */
final class PlainChanges {
    private PlainChanges() {}

    /** Makes a change on behalf of the sender of a request. */
    static <T> T by(HttpRequestPacket request, Supplier<T> change) {
        return ChangeAuthor.call(() -> RequestAuthor.of(request), change);
    }

    /** A reply that proposes a command for the present author when it is started. */
    static Reply.Later propose(Registry registry, Command command, Reply.Whole committed) {
        Supplier<CompletableFuture<ProposeResult>> proposal =
                ChangeAuthor.carriedBy(() -> registry.entries().propose(command));
        return new Reply.Later(() -> proposal.get().thenApply(result -> ChangeResponses.reply(result, committed)));
    }
}
