package io.rollcall.server.platform.http.route;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;

/** A request whose path has the decoded parameters {@code {app}/{id}}. A resource gets it with {@code @Context}. */
public record InstanceRequest(Request request, String app, String id) {
    public HttpRequestPacket head() {
        return request.getRequest();
    }

    public Namespace namespace() {
        return ContextPath.namespace(head());
    }

    /** The stored key. Throws if no instance can have it. */
    public InstanceKey key() {
        return namespace().key(app, id);
    }
}
