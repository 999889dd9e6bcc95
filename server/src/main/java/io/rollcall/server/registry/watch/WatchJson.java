package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.JsonBytes;
import java.util.List;
import java.util.function.Function;

/** Appends instances, which {@code instance} renders, and their changes to a list of JSON objects. */
record WatchJson(Function<LiveInstance, byte[]> instance) {
    void add(WatchFilter.Change change, JsonBytes to) {
        comma(to);
        LiveInstance now = change.now();
        if (now == null) {
            to.add("{\"action\":\"DELETED\",\"app\":")
                    .add(EurekaJson.quoted(Namespace.shown(change.key().app())));
            to.add(",\"id\":").add(EurekaJson.quoted(change.key().id()));
        } else {
            to.add(change.isNew() ? "{\"action\":\"ADDED\"" : "{\"action\":\"MODIFIED\"");
            to.add(",\"instance\":").add(instance.apply(now));
        }
        to.add('}');
    }

    void add(WatchFilter filter, List<LiveInstance> instances, JsonBytes to) {
        for (LiveInstance shown : instances) {
            if (filter.wants(shown)) {
                comma(to);
                to.add(instance.apply(shown));
            }
        }
    }

    private static void comma(JsonBytes to) {
        if (to.length() > 0) {
            to.add(',');
        }
    }
}
