package io.rollcall.server.protocol.nacos.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.wire.Json;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import java.util.stream.Collectors;

/**
 * The encoded messages that a node sends. Java clients read {@code resultCode}, Python {@code errorCode} and Go {@code
 * success}, so each answer has all three. No field is null, because Python rejects that.
 */
final class Messages {
    /** Clients before 2.2 ask again after six times as long. Later ones rely on pushes alone. */
    private static final int CACHE_MILLIS = 10_000;

    private static final String SUCCESS = "\"resultCode\":200,\"errorCode\":0,\"success\":true";

    static final byte[] HEALTHY = message("HealthCheckResponse", SUCCESS);
    static final byte[] REGISTERED = message("InstanceResponse", SUCCESS + ",\"type\":\"registerInstance\"");
    static final byte[] DEREGISTERED = message("InstanceResponse", SUCCESS + ",\"type\":\"deregisterInstance\"");
    static final byte[] BATCH_REGISTERED =
            message("BatchInstanceResponse", SUCCESS + ",\"type\":\"batchRegisterInstance\"");

    /** An ability that is not listed counts as unsupported. */
    static final byte[] ABILITIES = message(
            "SetupAckRequest", "\"abilityTable\":{\"supportPersistentInstanceByGrpc\":true},\"module\":\"internal\"");

    /** Asks a silent client to answer. No push has the id 0. */
    static final byte[] DETECTION = message("ClientDetectionRequest", "\"requestId\":\"0\",\"module\":\"internal\"");

    /** Asks the client to move to another node of its list. */
    static final byte[] RESET = message("ConnectResetRequest", "\"requestId\":\"0\",\"module\":\"internal\"");

    private Messages() {}

    private static byte[] message(String type, String fields) {
        return new Payload(type, "", ("{" + fields + "}").getBytes(UTF_8)).encode();
    }

    private static String quoted(String text) {
        return new String(Json.write(json -> json.writeString(text)), UTF_8);
    }

    static byte[] serverCheck(String connectionId) {
        return message(
                "ServerCheckResponse",
                SUCCESS + ",\"supportAbilityNegotiation\":true,\"connectionId\":" + quoted(connectionId));
    }

    /**
     * Nacos sends error 403 in the answer type of the request. Java clients from 2.5 would then wait until their last
     * login is a minute old, even if {@code tokenTtl} is shorter.
     */
    static byte[] error(NacosException refusal) {
        return error("ErrorResponse", refusal.code().grpc, refusal.getMessage());
    }

    static byte[] error(String type, int errorCode, String why) {
        return message(
                type,
                "\"resultCode\":500,\"success\":false,\"errorCode\":" + errorCode + ",\"message\":" + quoted(why));
    }

    static byte[] noConfigChanged(String type) {
        return message(type, SUCCESS + ",\"changedConfigs\":[]");
    }

    static byte[] services(ServiceListings.ServicePage page) {
        String names =
                page.services().stream().map(service -> quoted(service.name())).collect(Collectors.joining(","));
        return message(
                "ServiceListResponse", SUCCESS + ",\"count\":" + page.count() + ",\"serviceNames\":[" + names + "]");
    }

    static byte[] subscribed(ServiceListing listing) {
        return withListing("SubscribeServiceResponse", SUCCESS, listing);
    }

    static byte[] queried(ServiceListing listing) {
        return withListing("QueryServiceResponse", SUCCESS, listing);
    }

    static byte[] push(long id, Service service, ServiceListing listing) {
        String fields = "\"requestId\":\"" + id + "\",\"module\":\"naming\",\"namespace\":"
                + quoted(service.namespace().name()) + ",\"groupName\":"
                + quoted(service.name().group())
                + ",\"serviceName\":" + quoted(service.name().name());
        return withListing("NotifySubscriberRequest", fields, listing);
    }

    private static byte[] withListing(String type, String fields, ServiceListing listing) {
        byte[] head = ("{" + fields + ",\"serviceInfo\":").getBytes(UTF_8);
        return listing.document(
                CACHE_MILLIS,
                length -> Protobuf.join(Payload.head(type, head.length + length + 1), head),
                new byte[] {'}'});
    }
}
