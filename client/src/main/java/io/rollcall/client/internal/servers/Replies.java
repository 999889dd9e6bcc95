package io.rollcall.client.internal.servers;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;

/** Classifies the replies of servers. */
public final class Replies {
    private Replies() {}

    /** Whether a registry has understood and answered the request. */
    public static boolean isSuccess(RegistryReply reply) {
        return !isFault(reply) && refusalStatus(reply) == 0;
    }

    /** Whether the answer is missing or unreadable. */
    static boolean isFault(RegistryReply reply) {
        return reply instanceof RegistryReply.Unreachable || reply instanceof RegistryReply.Unreadable;
    }

    /** The HTTP status of a refusal, including 404; 0 for any other reply. */
    public static int refusalStatus(RegistryReply reply) {
        if (reply instanceof RegistryReply.Refused refused) {
            return refused.status();
        }
        return reply instanceof RegistryReply.Unknown ? 404 : 0;
    }

    /** Whether the server refuses a registration as invalid, forbidden, in conflict or too large. */
    public static boolean refusesContent(RegistryReply reply) {
        int status = refusalStatus(reply);
        return status == 400 || status == 403 || status == 409 || status == 413;
    }

    /** Whether every registry has the resource of this request, so that 404 means a wrong URL. */
    public static boolean isAlwaysFound(RegistryRequest request) {
        return request instanceof RegistryRequest.Register
                || request instanceof RegistryRequest.FetchAll
                || request instanceof RegistryRequest.FetchSome;
    }
}
