package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import org.junit.jupiter.api.AutoClose;

/** Sends requests about a persistent instance to a node whose store commits at once. */
abstract class PersistentInstanceRequests {
    static final InstanceKey DB = new InstanceKey("DB", "db-1");
    static final String EUREKA = "/eureka/apps/DB/db-1";
    static final String NATIVE = "/api/v1/instances/DB/db-1";

    @AutoClose
    final LocalNode node = new LocalNode("persistent.applications=LEGACY-*, PAPER").trustingEurekaServers();

    static Instance db() {
        return LocalNode.instance("DB", "db-1");
    }

    HttpAnswer register(Instance instance, String query) {
        return node.post("/eureka/apps/" + instance.app() + query, InstanceBody.of(instance));
    }

    HttpAnswer put(String path, Instance instance, String... headers) {
        return node.putJson(path, InstanceBody.of(instance), headers);
    }

    boolean isPersistent(String app, String id) {
        return node.entries.isPersistent(new InstanceKey(app, id));
    }

    InstanceStatus status() {
        return node.stored(DB).status();
    }
}
