package io.rollcall.server.conformance.kit;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.http.HttpHeaders;
import com.github.tomakehurst.wiremock.http.Request;
import io.rollcall.testkit.JsonText;
import java.util.List;

/** A batch that the kit received, whatever its answer was. */
record ReceivedBatch(JsonNode body, List<Item> items, String path, HttpHeaders headers) {

    static ReceivedBatch of(Request request) {
        JsonNode body = JsonText.read(request.getBody());
        List<Item> items =
                body.path("replicationList").valueStream().map(Item::new).toList();
        return new ReceivedBatch(body, items, request.getUrl(), request.getHeaders());
    }

    /** The first value of a header, or an empty text. */
    String header(String name) {
        return headers.getHeader(name).isPresent() ? headers.getHeader(name).firstValue() : "";
    }

    boolean has(Sample sample) {
        return items.stream().anyMatch(item -> item.isAbout(sample));
    }
}
