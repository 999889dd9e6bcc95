package io.rollcall.client.model.internal;

import io.rollcall.client.model.RegisteredInstance;
import java.util.List;
import java.util.stream.Stream;

/**
 * A registry's list of applications: a full list, a delta, or the instances of one virtual address.
 *
 * @param version the server's version of the list ({@code versions__delta}); clients only compare it for equality
 * @param appsHashCode instances by status, in the format of {@link StatusCounts#appsHashCode()}
 * @param applications in the order of the answer
 */
public record Applications(String version, String appsHashCode, List<Application> applications) {
    public Applications {
        applications = List.copyOf(applications);
    }

    /** All instances, in the order of the answer. */
    public Stream<RegisteredInstance> instances() {
        return applications.stream().flatMap(application -> application.instances().stream());
    }
}
