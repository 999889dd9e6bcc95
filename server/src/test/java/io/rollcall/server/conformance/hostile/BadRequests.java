package io.rollcall.server.conformance.hostile;

import io.rollcall.testkit.RawRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A list of requests that the node must reject. */
final class BadRequests {
    private final List<BadRequest> requests = new ArrayList<>();

    /** Adds a request and its expected status. */
    void add(int status, String name, RawRequest request) {
        requests.add(new BadRequest(name, status, false, request));
    }

    /** Adds a request that may hide a second one, which follows it here. */
    void addSmuggling(String name, RawRequest request) {
        requests.add(new BadRequest(name, 400, true, request));
    }

    Stream<BadRequest> stream() {
        return requests.stream();
    }
}
