package io.rollcall.server.protocol.v1.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the page wants to know of every node. It travels between nodes as JSON, so later releases may only add fields and
 * topics.
 *
 * @param app without its namespace; empty for all applications
 * @param filter words that an event must contain, with blanks between them
 * @param kind the wanted {@link PageDocuments.Happening#kind}; null for all. Release 8 ignores it
 * @param showsAuthors whether the asker may see who caused an event
 */
record Question(
        Topic topic,
        String namespace,
        String app,
        List<String> ids,
        String filter,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String kind,
        boolean showsAuthors) {
    /** Each topic fills one part of the {@link NodeAnswer}. */
    enum Topic {
        @JsonProperty("GLANCE")
        SUMMARY,
        LEASES,
        STORY,
        CHANGES,
        GONE
    }

    Question only(@Nullable String wanted) {
        return new Question(topic, namespace, app, ids, filter, wanted, showsAuthors);
    }

    Namespace scope() {
        return new Namespace(namespace);
    }

    List<InstanceKey> keys() {
        return ids.stream().map(id -> scope().key(app, id)).toList();
    }
}
