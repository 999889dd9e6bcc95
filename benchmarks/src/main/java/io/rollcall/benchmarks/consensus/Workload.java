package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EurekaJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The same registrations for every server: all instances in turn, repeatedly, 1.2 KB each. Rollcall needs a newer
 * timestamp each time, otherwise the registration changes nothing; etcd stores every put.
 */
final class Workload {
    private static final byte[] STAMP = "\"lastDirtyTimestamp\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final int DIGITS = 13;

    private Workload() {}

    /** Persistent registrations for Rollcall, with timestamps that start at {@code firstStamp}. */
    static Supplier<LoadRequest> persistent(List<Instance> instances, long firstStamp) {
        LoadRequest[] requests =
                instances.stream().map(LoadRequest::registerPersistent).toArray(LoadRequest[]::new);
        int[] stamps = Arrays.stream(requests)
                .mapToInt(request -> stampIn(request.bytes()))
                .toArray();
        AtomicLong taken = new AtomicLong();
        return () -> {
            long turn = taken.getAndIncrement();
            int i = (int) (turn % requests.length);
            return requests[i].withBytes(stamped(requests[i].bytes(), stamps[i], firstStamp + 1 + turn));
        };
    }

    /** Puts over gRPC: the key is the name of the instance, the value its JSON. */
    static Supplier<LoadRequest> calls(Fleet fleet) {
        return fixed(
                fleet, instance -> LoadRequest.call("put", "/etcdserverpb.KV/Put", key(instance), value(instance)));
    }

    /** The same puts through the JSON gateway. */
    static Supplier<LoadRequest> gateway(Fleet fleet) {
        Base64.Encoder base64 = Base64.getEncoder();
        return fixed(
                fleet,
                instance -> LoadRequest.json(
                        "put",
                        "/v3/kv/put",
                        ("{\"key\":\"" + base64.encodeToString(key(instance)) + "\",\"value\":\""
                                        + base64.encodeToString(value(instance)) + "\"}")
                                .getBytes(StandardCharsets.US_ASCII)));
    }

    private static Supplier<LoadRequest> fixed(Fleet fleet, Function<Instance, LoadRequest> make) {
        return Load.inTurns(fleet.all().stream().map(make).toArray(LoadRequest[]::new));
    }

    private static byte[] key(Instance instance) {
        return (instance.app() + "/" + instance.id()).getBytes(StandardCharsets.UTF_8);
    }

    /** The stored value of an instance. */
    static byte[] value(Instance instance) {
        return EurekaJson.registration(instance);
    }

    static int stampIn(byte[] request) {
        for (int i = 0; i + STAMP.length + DIGITS < request.length; i++) {
            if (Arrays.equals(request, i, i + STAMP.length, STAMP, 0, STAMP.length)) {
                return i + STAMP.length;
            }
        }
        throw new IllegalArgumentException("a registration without a timestamp");
    }

    static byte[] stamped(byte[] request, int at, long stamp) {
        byte[] bytes = request.clone();
        long left = stamp;
        for (int i = at + DIGITS - 1; i >= at; i--) {
            bytes[i] = (byte) ('0' + left % 10);
            left /= 10;
        }
        return bytes;
    }
}
