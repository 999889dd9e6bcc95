package io.rollcall.server.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/** Sets up the state of a server with client requests only. */
public final class Registrations {

    private final RawHttp http;

    public Registrations(RawHttp http) {
        this.http = http;
    }

    /** Cancels every instance, which also removes its status override. */
    public void clear() {
        for (Tree.Branch instance :
                Tree.of(http.send(Request.get("apps", "application/json"))).instances()) {
            expect(200, Request.of("DELETE", pathOf(instance)));
        }
    }

    /**
     * Registers instances so that the server shows them as recorded. A replicated registration sets the instance's own
     * data, because it passes the status rules unchanged. The operation that follows sets the actionType.
     */
    public void bringAbout(List<Tree.Branch> recorded) {
        for (Tree.Branch instance : recorded) {
            String action = instance.text("actionType");
            if (action.equals("MODIFIED")) {
                modify(instance);
            } else {
                register(instance);
            }
            if (action.equals("DELETED")) {
                expect(200, Request.of("DELETE", pathOf(instance)));
            }
        }
    }

    private void modify(Tree.Branch instance) {
        String status = instance.text("status");
        String detour = status.equals("DOWN") ? "STARTING" : "DOWN";
        register(instance.with("status", Tree.text(detour)).with("overriddenStatus", Tree.text("UNKNOWN")));
        String path = pathOf(instance) + "/status?value=";
        if (instance.text("overriddenStatus").equals(status)) {
            expect(200, Request.of("PUT", path + status));
        } else {
            expect(200, Request.of("PUT", path + "OUT_OF_SERVICE"));
            expect(200, Request.of("DELETE", path + status));
        }
    }

    private void register(Tree.Branch instance) {
        expect(
                204,
                Request.json("POST", "apps/" + instance.text("app"), "{\"instance\":" + instance.json() + "}")
                        .replicated());
    }

    private void expect(int status, Request request) {
        assertThat(http.send(request).status()).as("setting up: %s", request).isEqualTo(status);
    }

    private static String pathOf(Tree.Branch instance) {
        Map.Entry<String, String> key = Tree.keyOf(instance);
        return "apps/" + Request.encode(key.getKey()) + "/" + Request.encode(key.getValue());
    }
}
