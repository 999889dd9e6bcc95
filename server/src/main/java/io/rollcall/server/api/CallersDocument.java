package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The clients that depend on an application, and what its own clients ask for, at all nodes.
 *
 * @param wholeList the number of clients that watch or poll the whole list, by protocol
 * @param gaps one sentence for each reason why callers may be missing
 * @param calledBy the applications that the callers claim to be
 * @param calls the names that clients of this application ask for: applications, virtual addresses, or prefixes with an
 *     asterisk
 * @param instancesWithWholeList the instances of this application that read the whole list, so that their calls are unknown
 */
public record CallersDocument(
        @JsonProperty(required = true) String app,
        List<Client> callers,
        Map<String, Integer> wholeList,
        List<String> gaps,
        List<Dependency> calledBy,
        List<Dependency> calls,
        int instancesWithWholeList) {

    /**
     * The other end of a call.
     *
     * @param namespace the one that the calling clients read
     * @param instances the number of calling clients; those that only poll count once for each address
     */
    public record Dependency(String name, String namespace, int instances) {}

    /**
     * The clients with one address, identity, protocol and application.
     *
     * @param namespace the one that they read; another one if it borrows the application
     * @param readSecondsAgo null while they subscribe or watch
     * @param application their own claim; null if they name none
     */
    public record Client(
            String address,
            @Nullable String identity,
            String protocol,
            String namespace,
            @Nullable Long readSecondsAgo,
            List<String> nodes,
            @Nullable String application) {}
}
