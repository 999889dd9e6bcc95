package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.cli.PatientMock;

/** Another registry, whose answers a test scripts. */
final class ListingServer implements AutoCloseable {
    final PatientMock mock = new PatientMock();

    static ResponseDefinitionBuilder json(String body) {
        return aResponse().withHeader("Content-Type", "application/json").withBody(body);
    }

    /** Sets the instances that the registry lists. */
    void lists(RegisteredInstance... instances) {
        lists(Listings.json(instances));
    }

    void lists(String listing) {
        answers("/eureka/apps", json(listing));
    }

    void answers(String path, ResponseDefinitionBuilder answer) {
        mock.stubFor(get(urlEqualTo(path)).willReturn(answer));
    }

    String url(String path) {
        return mock.baseUrl() + path;
    }

    /** Returns the URL that Eureka clients use. */
    String url() {
        return url("/eureka/");
    }

    @Override
    public void close() {
        mock.stop();
    }
}
