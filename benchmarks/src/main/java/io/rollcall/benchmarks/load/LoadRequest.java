package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EurekaJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A request, encoded before the measurement.
 *
 * @param name name for reports
 * @param bytes must not be modified
 * @param expected the only status that counts as success
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LoadRequest(String name, byte[] bytes, int expected) {
    static final LoadRequest NONE = new LoadRequest("nothing", new byte[0], 0);

    /** The headers of a Java client. */
    private static final String COMMON = String.join(
            "\r\n",
            " HTTP/1.1",
            "Host: localhost",
            "Accept: application/json",
            "Accept-Encoding: gzip",
            "User-Agent: Java-EurekaClient/v2.0.4",
            "");

    public static LoadRequest renew(Instance instance) {
        byte[] bytes = ascii("PUT " + path(instance) + "?status=UP&lastDirtyTimestamp=" + instance.lastDirtyTimestamp()
                + COMMON + "Content-Length: 0\r\n\r\n");
        return new LoadRequest("renew", bytes, 200);
    }

    public static LoadRequest register(Instance instance) {
        return register("", instance);
    }

    /** Returns a registration in the namespace that {@code prefix} selects, such as {@code /ns/west}. */
    public static LoadRequest register(String prefix, Instance instance) {
        return post(
                "register", prefix + "/eureka/apps/" + instance.app(), COMMON, EurekaJson.registration(instance), 204);
    }

    public static String path(Instance instance) {
        return "/eureka/apps/" + instance.app() + "/" + instance.id();
    }

    /** Registers a persistent instance. */
    public static LoadRequest registerPersistent(Instance instance) {
        return post(
                "persist",
                "/eureka/apps/" + instance.app() + "?ephemeral=false",
                COMMON,
                EurekaJson.registration(instance),
                204);
    }

    /** A call through etcd's JSON gateway. */
    public static LoadRequest json(String name, String path, byte[] body) {
        return post(name, path, " HTTP/1.1\r\nHost: localhost\r\n", body, 200);
    }

    private static LoadRequest post(String name, String path, String headers, byte[] body, int expected) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ascii("POST " + path + headers + "Content-Type: application/json\r\nContent-Length: "
                + body.length + "\r\n\r\n"));
        bytes.writeBytes(body);
        return new LoadRequest(name, bytes.toByteArray(), expected);
    }

    /** A unary gRPC call whose message has byte fields, numbered from 1. */
    public static LoadRequest call(String name, String method, byte[]... fields) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        for (int i = 0; i < fields.length; i++) {
            GrpcFrames.field(message, i + 1, fields[i]);
        }
        return new LoadRequest(name, GrpcFrames.call(method, message.toByteArray()), 0);
    }

    /** Same as this request, with other bytes. */
    public LoadRequest withBytes(byte[] other) {
        return new LoadRequest(name, other, expected);
    }

    /** Same as this request, with one more header line. */
    public LoadRequest withHeader(String line) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replaceFirst("\r\n", "\r\n" + line + "\r\n");
        return withBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public static LoadRequest full() {
        return get("full", "/eureka/apps/");
    }

    public static LoadRequest application(String name) {
        return get("application", "/eureka/apps/" + name);
    }

    public static LoadRequest delta() {
        return get("delta", "/eureka/apps/delta");
    }

    private static LoadRequest get(String name, String path) {
        return new LoadRequest(name, ascii("GET " + path + COMMON + "\r\n"), 200);
    }

    /** Returns a read by a program that is no Eureka client. */
    public static LoadRequest read(String path, String accepted) {
        String head = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: " + accepted;
        return new LoadRequest(path, ascii(head + "\r\nAccept-Encoding: gzip\r\n\r\n"), 200);
    }

    public static LoadRequest cancel(Instance instance) {
        byte[] bytes = ascii("DELETE " + path(instance) + COMMON + "\r\n");
        return new LoadRequest("cancel", bytes, 200);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the requests of a kind of load, as the command line names it. */
    static LoadRequest[] ofKind(String kind, Fleet fleet) {
        return switch (kind) {
            case "renew" -> renewals(fleet);
            case "register" -> changes(fleet);
            case "full" -> new LoadRequest[] {full()};
            case "full-changing" -> readsAmongChanges(full(), fleet);
            case "delta" -> readsAmongChanges(delta(), fleet);
            case "cached-delta" -> new LoadRequest[] {delta()};
            case "application" ->
                new LoadRequest[] {application(fleet.instance(0).app())};
            default -> throw new IllegalArgumentException("unknown load: " + kind);
        };
    }

    public static LoadRequest[] registrations(Fleet fleet) {
        return fleet.all().stream().map(LoadRequest::register).toArray(LoadRequest[]::new);
    }

    /** Renews each instance of a fleet, in a scattered order. */
    public static LoadRequest[] renewals(Fleet fleet) {
        return scattered(fleet, LoadRequest::renew);
    }

    static LoadRequest[] scattered(Fleet fleet, Function<Instance, LoadRequest> renewal) {
        LoadRequest[] renewals = new LoadRequest[fleet.size()];
        for (int i = 0; i < renewals.length; i++) {
            renewals[i] = renewal.apply(fleet.instance((int) (i * 7_919L % renewals.length)));
        }
        return renewals;
    }

    /** Changes each instance of a fleet twice. */
    public static LoadRequest[] changes(Fleet fleet) {
        LoadRequest[] changes = new LoadRequest[2 * fleet.size()];
        for (int i = 0; i < changes.length; i++) {
            int instance = (int) (i % fleet.size() * 7_919L % fleet.size());
            changes[i] = register(fleet.changed(instance, i / fleet.size()));
        }
        return changes;
    }

    /** Registers the {@link Fleet#endlessChanges}. */
    public static Supplier<LoadRequest> endlessChanges(Fleet fleet) {
        Supplier<Instance> changes = fleet.endlessChanges();
        return () -> register(changes.get());
    }

    /** Reads with a change as every tenth request. */
    static LoadRequest[] readsAmongChanges(LoadRequest read, Fleet fleet) {
        LoadRequest[] changes = changes(fleet);
        LoadRequest[] mixed = new LoadRequest[changes.length * 10];
        for (int i = 0; i < mixed.length; i++) {
            mixed[i] = i % 10 == 0 ? changes[i / 10] : read;
        }
        return mixed;
    }
}
