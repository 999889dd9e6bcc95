package io.rollcall.server.remotes.kubernetes;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Stands in for a Kubernetes API server with TLS. Its namespace {@code shop} has the Service {@code orders}. */
public final class MockApiServer implements AutoCloseable {
    static final String SERVICES = "/api/v1/namespaces/shop/services";
    static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices";

    final WireMockServer mock;
    final Path tokenFile;
    private final TestAuthority authority;

    public MockApiServer(Path folder) throws IOException {
        authority = TestAuthority.create(folder, "kubernetes");
        tokenFile = Files.writeString(folder.resolve("token"), "first-token");
        mock = TlsMock.start(authority.issue("api"));
        answer(SERVICES, okJson(list("ServiceList", "", service("orders", "", "{'port':80}"))));
    }

    String url() {
        return "https://127.0.0.1:" + mock.httpsPort() + "/";
    }

    /** The setting for a remote with the name {@code pods}. */
    public String setting() {
        return "remotes=pods=kubernetes " + url() + " namespace=shop token-file=" + tokenFile + " trusted-file="
                + authority.certificate();
    }

    void answer(String path, ResponseDefinitionBuilder answer) {
        mock.stubFor(get(urlPathEqualTo(path)).willReturn(answer));
    }

    public void setService(String annotations, String ports) {
        answer(SERVICES, okJson(list("ServiceList", "", service("orders", annotations, ports))));
    }

    public void setPods(String... pods) {
        answer(SLICES, okJson(page("", pods)));
    }

    /** Fails each reading until {@link #setPods}. */
    public void refuse(int status, String message) {
        answer(SLICES, jsonResponse(Map.of("kind", "Status", "message", message), status));
    }

    /** Returns the endpoint of the ready pod {@code pod-N} at 10.1.0.N. */
    public static String pod(int number) {
        return pod(number, "");
    }

    public static String pod(int number, String conditions) {
        return "{'addresses':['10.1.0.%d'],'targetRef':{'name':'pod-%d'},'conditions':{%s}}"
                .formatted(number, number, conditions);
    }

    static String page(String next, String... pods) {
        return list("EndpointSliceList", next, slice("orders", "{'port':80}", pods));
    }

    static String service(String name, String annotations, String ports) {
        return "{'metadata':{'name':'%s','annotations':{%s}},'spec':{'ports':[%s]}}"
                .formatted(name, annotations, ports);
    }

    static String slice(String service, String ports, String... pods) {
        return "{'metadata':{'labels':{'kubernetes.io/service-name':'%s'}},'addressType':'IPv4','ports':[%s],'endpoints':[%s]}"
                .formatted(service, ports, String.join(",", pods));
    }

    static String list(String kind, String next, String... items) {
        return "{'kind':'%s','metadata':{'continue':'%s'},'items':[%s]}"
                .formatted(kind, next, String.join(",", items))
                .replace('\'', '"');
    }

    @Override
    public void close() {
        mock.stop();
    }
}
