package io.rollcall.client.internal.http;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.servers.Replies;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the Eureka API of a server whose URL lacks {@code /eureka}: at the URL itself, or else below {@code eureka/}.
 * The first success decides, and later requests go only there. Thread-safe.
 */
final class EurekaPaths {
    private final Map<URI, URI> found = new ConcurrentHashMap<>();

    /** @param sendBelow sends the request below a base URL, and blocks */
    Answer send(ServerAddress server, RegistryRequest request, Function<URI, Answer> sendBelow) {
        URI given = server.base();
        if (request instanceof RegistryRequest.Drain || !given.equals(HttpTransport.root(server))) {
            return sendBelow.apply(given);
        }
        URI known = found.get(given);
        Answer first = sendAndLearn(given, known == null ? given : known, request, sendBelow);
        if (known != null || !mayBeWrongPath(first.reply())) {
            return first;
        }
        Answer second = sendAndLearn(given, URI.create(given + "eureka/"), request, sendBelow);
        if (!mayBeWrongPath(second.reply())) {
            return second;
        }
        if (request instanceof RegistryRequest.Renew || request instanceof RegistryRequest.FetchDelta) {
            // After 404, the client registers or reads the full list, and that request finds the path.
            return isNotFound(first) ? first : second;
        }
        return isNotFound(second) ? first : second;
    }

    private Answer sendAndLearn(URI given, URI base, RegistryRequest request, Function<URI, Answer> sendBelow) {
        Answer answer = sendBelow.apply(base);
        if (Replies.isSuccess(answer.reply())) {
            found.put(given, base);
        } else if (isNotFound(answer) && Replies.isAlwaysFound(request)) {
            // Another server may have taken over the URL.
            found.remove(given, base);
        }
        return answer;
    }

    private static boolean isNotFound(Answer answer) {
        return answer.reply() instanceof RegistryReply.Unknown;
    }

    /** Outside their API, servers also answer with a web page, a redirect or a demand to log in. */
    private static boolean mayBeWrongPath(RegistryReply reply) {
        int status = Replies.refusalStatus(reply);
        return reply instanceof RegistryReply.Unreadable || (status >= 200 && status <= 406 && status != 400);
    }
}
