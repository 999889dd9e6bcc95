package io.rollcall.server.cluster;

import java.util.List;
import java.util.Map;

/**
 * What the peers have answered to a {@link PeerQuestion}. All parts are sorted by node name.
 *
 * @param missing the peers that were unreachable, had no answer, or sent one that this release does not understand
 * @param withoutAnswer those of {@code missing} that replied, as a release does that lacks the question
 */
public record PeerAnswers<A>(Map<String, A> byNode, List<String> missing, List<String> withoutAnswer) {}
