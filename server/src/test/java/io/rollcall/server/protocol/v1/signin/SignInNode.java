package io.rollcall.server.protocol.v1.signin;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A node in virtual time. Its issuer exchanges any authorization code for an ID token with {@link #claims}. */
public final class SignInNode implements AutoCloseable {
    public final VirtualTime time = new VirtualTime();
    public final TestIssuer issuer = new TestIssuer(time);
    public final TestIssuer otherIssuer = new TestIssuer(time);
    public final Map<String, Object> claims = new ConcurrentHashMap<>(issuer.claims("alice", Duration.ofMinutes(5)));
    public final Path accessFile;
    public final LocalNode node;

    public SignInNode(Path folder) throws IOException {
        claims.put("groups", List.of("admins"));
        issuer.route(
                "/token",
                request -> new TestIssuer.Response(
                        200, Map.of("id_token", issuer.sign(claims), "access_token", "opaque")));
        accessFile = new AccessList(folder).add("ops", "admin").path();
        SyncedFile.update(accessFile, Files.readString(accessFile) + """
                admins  admin         company:groups=admins
                teams   operate@{ns}  company:groups=team-{ns}
                staff   read          company:units=*
                carol   read          company:email=carol@example.org
                """);
        node = LocalNode.with(
                        "access.file=" + accessFile,
                        "data-dir=" + folder.resolve("data"),
                        "issuers=" + issuer.entry("company") + " sign-in=10m grace=1h;" + otherIssuer.entry("other"))
                .on(time)
                .start();
        Eventually.until(() -> node.get("/api/v1/login").isGood());
    }

    @Override
    public void close() {
        node.close();
        issuer.close();
        otherIssuer.close();
    }
}
