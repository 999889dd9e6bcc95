package io.rollcall.server.platform.issuers;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node in virtual time that trusts the issuer {@code kube}. It can restart with its data. */
final class IssuerNode implements AutoCloseable {
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final Duration HOUR = Duration.ofHours(1);

    final VirtualTime time = new VirtualTime();
    final TestIssuer issuer = new TestIssuer(time);
    final Path folder;
    private final AccessList access;

    /** A node ignores a last list from another port. */
    private final int port = Ports.free();

    private @Nullable LocalNode node;

    IssuerNode(Path folder) throws IOException {
        this.folder = folder;
        access = new AccessList(folder).add("ops", "admin");
        Files.writeString(
                access.path(),
                "\npods register={app} kube:sub=pod:{app}\ndeploy operate kube:sub=deployer\n",
                StandardOpenOption.APPEND);
    }

    /** Starts or restarts the node. The options are appended to the issuer's entry in the setting {@code issuers}. */
    void start(String options) {
        startWith(issuer.entry("kube") + " " + options);
    }

    void startWith(String issuers) {
        stop();
        node = LocalNode.with(
                        "port=" + port,
                        "issuers=" + issuers,
                        "access.file=" + access.path(),
                        "data-dir=" + folder.resolve("data"))
                .on(time)
                .start();
        time.pass(Duration.ofMillis(1));
    }

    LocalNode node() {
        return Objects.requireNonNull(node);
    }

    Issuers issuers() {
        return node().node.issuers().orElseThrow();
    }

    void hang() {
        time.expectNoAnswer("issuer-kube-io"::equals);
        issuer.hang();
    }

    void removeLine(String name) throws IOException {
        SyncedFile.update(access.path(), Files.readString(access.path()).replaceAll("(?m)^" + name + " .*", ""));
    }

    String token(Duration life) {
        return issuer.token("pod:orders", life);
    }

    Map<String, Object> claims() {
        return issuer.claims("pod:orders", HOUR);
    }

    String tokenOfUnknownKey() {
        return TestIssuer.sign(TestIssuer.newKey("unknown"), claims());
    }

    HttpAnswer renew(String token) {
        node().register("ORDERS", "o-1");
        return node().put("/eureka/apps/ORDERS/o-1", "Authorization", "Bearer " + token);
    }

    HttpAnswer get(String path) {
        return node().get(path, "Authorization", AccessList.basic("ops")).expect(200);
    }

    String warnings() {
        return get("/api/v1/cluster").json().path("warnings").toString();
    }

    private void stop() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    @Override
    public void close() {
        stop();
        issuer.close();
    }
}
