package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.wire.MalformedDocumentException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The pages of one namespace in one reading. The slices are read first, so that none is newer than its Service. The choice
 * of a renamed port relies on that.
 */
final class NamespaceLists {
    private static final int PAGE_SIZE = 500;

    final String namespace;
    final List<ListPage> slices = new ArrayList<>();
    final List<ListPage> services = new ArrayList<>();

    /** The selector fits both lists, because slices inherit the labels of their Service. */
    private final String selector;

    private String next = "";

    NamespaceLists(String namespace, List<String> labels) {
        this.namespace = namespace;
        this.selector = String.join(",", labels);
    }

    /** The path and query of the next page, without a leading slash. */
    String nextPath() {
        String scope = namespace.equals(KubernetesSource.ALL) ? "" : "namespaces/" + namespace + "/";
        String path = hasLastPage(slices)
                ? "api/v1/" + scope + "services"
                : "apis/discovery.k8s.io/v1/" + scope + "endpointslices";
        return path + "?limit=" + PAGE_SIZE + parameter("labelSelector", selector) + parameter("continue", next);
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Takes the answer to {@link #nextPath}. Throws {@link MalformedDocumentException}. */
    void add(byte[] body) {
        boolean isOfServices = hasLastPage(slices);
        String kind = isOfServices ? "ServiceList" : "EndpointSliceList";
        ListPage page = new ListPage(body, kind);
        if (!next.isEmpty() && next.equals(page.next())) {
            throw new MalformedDocumentException("it repeats a page of its " + kind);
        }
        (isOfServices ? services : slices).add(page);
        next = page.next();
    }

    boolean isComplete() {
        return hasLastPage(services);
    }

    private static boolean hasLastPage(List<ListPage> pages) {
        return !pages.isEmpty() && pages.getLast().next().isEmpty();
    }
}
