package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The page of one node. */
public final class PagePart implements Feature.Part {
    private final NodeContext node;
    private final LocalAnswers local;
    private final PeerQueries queries;
    private final LastHour lastHour;
    private final Optional<LogoutExchange> logouts;

    PagePart(NodeContext node) {
        this.node = node;
        local = new LocalAnswers(node);
        queries = new PeerQueries(node, local);
        lastHour = new LastHour(node);
        logouts = Optional.ofNullable(node.access())
                .map(access -> new LogoutExchange(node, access.credentials().logouts()));
    }

    /** Makes the page say that this node is a demo. Any thread calls {@code outage} for a sentence about a staged one. */
    public void markAsDemo(Supplier<Optional<String>> outage) {
        local.markAsDemo(outage);
    }

    @Override
    public List<?> routes() {
        return List.of(
                new PageFiles(), new PageResource(node, local, queries, lastHour, logouts), new PreviewResource(node));
    }

    @Override
    public void start() {
        node.peers().questions().answer(PeerQueries.QUESTION, question -> Optional.of(local.answer(question)));
        lastHour.start();
        logouts.ifPresent(LogoutExchange::start);
    }
}
