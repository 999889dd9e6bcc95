package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recent failures of the instances of one application. Times are in nanoseconds. Guarded by {@link Incidents}. */
final class InstanceFailures {
    /**
     * An instance is forgotten this long after its last failure or return. The time covers a crash loop in Kubernetes,
     * which waits up to 5 minutes before it restarts a pod.
     */
    static final Duration KEPT = Duration.ofMinutes(10);

    /** An instance is flapping once it has come back this often. A deployment and its rollback count only twice. */
    private static final int FLAPPING_RETURNS = 3;

    /** Two expiries at one address, or two registrations, within this time are not two runs of a process. */
    static final Duration SHORTEST_RUN = Duration.ofSeconds(2);

    /** The heap of a trace with its entry in the map, without the characters. */
    private static final int TRACE_BYTES = 200;

    enum State {
        BACK,
        /** The instance is not UP. */
        FAILED,
        EXPIRED,
        /** No failure, but the peers count an expiry until they get the {@link OutageNews}. */
        CANCELLED_BY_EUREKA
    }

    private record Trace(String id, State state, int returns, long at) {}

    private final Map<String, Trace> byId = new TreeMap<>();

    /** The last expiry at each address. It shows the crash loop of a process that takes a new id at each start. */
    private final Map<String, Trace> byAddress = new TreeMap<>();

    private long bytes;

    boolean knows(String id) {
        return byId.containsKey(id);
    }

    /**
     * Records that an instance is back. An expired instance is back as soon as it is listed again, in any status. A
     * failed instance is back only when it is UP.
     */
    void listed(String id, InstanceStatus status, long now) {
        Trace last = byId.get(id);
        if (last != null
                && (last.state == State.EXPIRED || (last.state == State.FAILED && status == InstanceStatus.UP))) {
            put(byId, id, new Trace(id, State.BACK, last.returns + 1, now));
        }
    }

    void enter(String id, State state, long now) {
        Trace last = byId.get(id);
        if (last == null || last.state != state) {
            put(byId, id, new Trace(id, state, last == null ? 0 : last.returns, now));
        }
    }

    /** Records a return whose failure no status has shown. */
    void restarted(String id, long now) {
        Trace last = byId.getOrDefault(id, new Trace(id, State.BACK, 0, now));
        put(byId, id, new Trace(id, last.state, last.returns + 1, now));
    }

    void endedAt(String address, String id, long now) {
        Trace last = byAddress.get(address);
        boolean isNextRun = last != null && !last.id.equals(id) && now - last.at >= SHORTEST_RUN.toNanos();
        put(
                byAddress,
                address,
                new Trace(id, State.EXPIRED, (last == null ? 0 : last.returns) + (isNextRun ? 1 : 0), now));
    }

    /** Withdraws the recorded expiry of an instance. */
    void excuse(String id) {
        Trace last = byId.get(id);
        if (last != null && last.state == State.EXPIRED) {
            forget(id);
        }
    }

    List<String> cancelledByEureka(long since) {
        return byId.values().stream()
                .filter(trace -> trace.state == State.CANCELLED_BY_EUREKA && trace.at - since >= 0)
                .map(Trace::id)
                .toList();
    }

    void forget(String id) {
        bytes -= bytes(id, byId.remove(id));
    }

    void forgetOld(long now) {
        for (Map<String, Trace> traces : List.of(byId, byAddress)) {
            traces.entrySet().removeIf(each -> {
                boolean isOld = now - each.getValue().at >= KEPT.toNanos();
                bytes -= isOld ? bytes(each.getKey(), each.getValue()) : 0;
                return isOld;
            });
        }
    }

    int expired() {
        return (int) byId.values().stream()
                .filter(trace -> trace.state == State.EXPIRED)
                .count();
    }

    List<String> flapping() {
        return Stream.concat(byId.values().stream(), byAddress.values().stream())
                .filter(trace -> trace.returns >= FLAPPING_RETURNS)
                .map(Trace::id)
                .distinct()
                .sorted()
                .toList();
    }

    private void put(Map<String, Trace> traces, String key, Trace trace) {
        bytes += bytes(key, trace) - bytes(key, traces.put(key, trace));
    }

    long bytes() {
        return bytes;
    }

    private static long bytes(String key, @Nullable Trace trace) {
        return trace == null ? 0 : TRACE_BYTES + 2L * (key.length() + trace.id.length());
    }
}
