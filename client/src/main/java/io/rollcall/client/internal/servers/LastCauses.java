package io.rollcall.client.internal.servers;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Why each server failed last, in words, until a request succeeds. Written on the loop, readable from any thread. */
final class LastCauses {
    private final Map<ServerAddress, String> causes = new ConcurrentHashMap<>();
    private boolean registrationFails;

    void note(ServerAddress server, RegistryRequest request, Answer answer) {
        if (registrationFails && request instanceof RegistryRequest.Renew) {
            // Renewals go on between the attempts, but callers wait for the registration.
            return;
        }
        boolean succeeded = Replies.isSuccess(answer.reply());
        if (request instanceof RegistryRequest.Register) {
            registrationFails = !succeeded;
        }
        if (succeeded) {
            causes.clear();
        } else {
            causes.put(server, describe(server, request, answer));
        }
    }

    /** Returns a line for each server that has failed. */
    List<String> ofFailed(List<ServerAddress> servers) {
        Map<ServerAddress, String> known = new HashMap<>(causes);
        return servers.stream()
                .filter(known::containsKey)
                .map(server -> of(List.of(server), known))
                .toList();
    }

    /** Names each server with its cause. */
    String of(List<ServerAddress> servers) {
        return of(servers, causes);
    }

    static String of(List<ServerAddress> servers, Map<ServerAddress, String> causes) {
        return servers.stream()
                .map(server -> "server " + server + ": " + causes.getOrDefault(server, "no response yet"))
                .collect(Collectors.joining("; "));
    }

    /** Returns a clause about the server. */
    static String describe(ServerAddress server, RegistryRequest request, Answer failure) {
        RegistryReply reply = failure.reply();
        if (reply instanceof RegistryReply.Unreachable unreachable) {
            return unreachable.reason();
        }
        if (reply instanceof RegistryReply.Unreadable unreadable) {
            return "its response cannot be read: " + unreadable.reason();
        }
        int status = Replies.refusalStatus(reply);
        String explanation = failure.explanation().isEmpty() ? "" : " (" + failure.explanation() + ")";
        return "it responded with " + status + explanation + advice(server, request, status);
    }

    private static String advice(ServerAddress server, RegistryRequest request, int status) {
        if (status == 401) {
            return server.authorization() == null
                    ? "; put a name and password into its URL, or give the client a valid token or certificate"
                    : "; check the name and password in its URL";
        }
        if (status == 404 && Replies.isAlwaysFound(request)) {
            return "; check the port and path of its URL, which usually ends with /eureka/";
        }
        return status / 100 == 3 ? "; the client follows no redirect, so use the URL of the server itself" : "";
    }
}
