package io.rollcall.server.protocol.v1.page;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.protocol.v1.InstanceReport;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.search.InstanceSearch;
import io.rollcall.server.registry.view.RegistryReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the document from which the page shows the registry. The page receives a small registry whole and filters it
 * itself. The node searches a large registry and sends the applications with a match and the first matching instances.
 * The page requests the instances of another application when a user opens it.
 */
record PageView(Registry registry, RegistryReader reader) {
    static final int MOST_OF_WHOLE = 200;

    /** Higher than the first limit, so that a registry near it does not alternate. */
    private static final int MOST_OF_WHOLE_ONCE_SENT = 300;

    static final int MOST_APPLICATIONS = 1_000;

    /** Maximum number of applications in a search result: a browser can lay them out between two key presses. */
    static final int MOST_FOUND_APPLICATIONS = 200;

    static final int MOST_FOUND = 100;

    static final int MOST_OF_ONE_APPLICATION = 200;

    record Row(@JsonUnwrapped ListedInstance instance, @Nullable String homePageUrl, @Nullable String statusPageUrl) {}

    /**
     * Writes all applications, or {@code only} one.
     *
     * @param hadWhole whether the last answer to the page contained the whole registry
     * @param caller the user of the page; null if it may change everything
     */
    void write(
            JsonGenerator json,
            Namespace namespace,
            InstanceSearch asked,
            @Nullable String only,
            boolean hadWhole,
            @Nullable Identity caller)
            throws IOException {
        boolean whole = only == null && reader.size(namespace) <= (hadWhole ? MOST_OF_WHOLE_ONCE_SENT : MOST_OF_WHOLE);
        InstanceSearch search = whole ? InstanceSearch.EVERYTHING : asked;
        InstanceSearch.Found found = search.in(reader, namespace, only);
        List<InstanceSearch.Match> matches = found.applications();
        json.writeBooleanField("whole", whole);
        json.writeNumberField("registered", found.registered());
        json.writeNumberField("matching", found.instances());
        json.writeNumberField("matchingApplications", matches.size());
        JsonResponse.writeCounts(json, "statuses", found.statuses());
        InstanceReport report = new InstanceReport(registry);
        int most = search.isForAll() ? MOST_APPLICATIONS : MOST_FOUND_APPLICATIONS;
        int room = whole ? Integer.MAX_VALUE : rowsOfLarge(search, only);
        json.writeArrayFieldStart("applications");
        for (InstanceSearch.Match match : matches.subList(0, Math.min(matches.size(), most))) {
            json.writeStartObject();
            json.writeStringField("name", match.name());
            json.writeNumberField("matching", match.instances().size());
            json.writeBooleanField("mayChange", caller == null || caller.mayChange(namespace.stored(match.name())));
            write(json, match.counts());
            if (room > 0) {
                room -= writeRows(json, match, report, room);
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static int rowsOfLarge(InstanceSearch search, @Nullable String only) {
        if (only != null) {
            return MOST_OF_ONE_APPLICATION;
        }
        // Without a filter, the applications of a large registry are closed at first.
        return search.isForAll() ? 0 : MOST_FOUND;
    }

    private static void write(JsonGenerator json, StatusCounts counts) throws IOException {
        json.writeObjectFieldStart("statuses");
        for (InstanceStatus status : InstanceStatus.values()) {
            if (counts.of(status) > 0) {
                json.writeNumberField(status.name(), counts.of(status));
            }
        }
        json.writeEndObject();
    }

    private static int writeRows(JsonGenerator json, InstanceSearch.Match match, InstanceReport report, int most)
            throws IOException {
        List<LiveInstance> rows = match.first(most).toList();
        json.writeArrayFieldStart("instances");
        for (LiveInstance shown : rows) {
            Links links = shown.encoded().instance().links();
            Documents.write(json, new Row(report.of(shown), links.homePageUrl(), links.statusPageUrl()));
        }
        json.writeEndArray();
        return rows.size();
    }
}
