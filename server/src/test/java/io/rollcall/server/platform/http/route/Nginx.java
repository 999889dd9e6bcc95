package io.rollcall.server.platform.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs nginx on loopback with the configuration of {@code docs/proxy.md}. Only addresses and files differ. */
public final class Nginx implements AutoCloseable {
    private final TestProcess process;

    /** Skips the test if nginx is not installed. */
    public static Path program() {
        return Needs.program("nginx", "apt-get install nginx-light");
    }

    public Nginx(Path folder, TestIdentity identity, int port, int nodePort) throws IOException {
        String page = Files.readString(Path.of("../docs/proxy.md"));
        String documented = page.substring(page.indexOf("```nginx") + "```nginx".length())
                .split("```", -1)[0]
                .replace("127.0.0.1:8761", "127.0.0.1:" + nodePort)
                .replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/etc/nginx/registry.pem", identity.certificate().toString())
                .replace("/etc/nginx/registry.key", identity.key().toString());
        assertThat(documented).contains("127.0.0.1:" + nodePort, "listen 127.0.0.1:" + port);
        Path file = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log stderr;
                events {}
                http {
                    access_log off;
                    client_body_temp_path body;
                    proxy_temp_path proxy;
                    fastcgi_temp_path fastcgi;
                    scgi_temp_path scgi;
                    uwsgi_temp_path uwsgi;
                """ + documented + "}\n");
        process = TestProcess.start(
                new ProcessBuilder(program().toString(), "-e", "stderr", "-p", folder + "/", "-c", file.toString()),
                line -> {});
        // nginx writes this file after it has opened its port.
        Eventually.until(() -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive());
        assertThat(process.isAlive()).as(process.output()).isTrue();
    }

    @Override
    public void close() {
        process.close();
    }
}
