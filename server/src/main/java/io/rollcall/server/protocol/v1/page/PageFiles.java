package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.api.http.AcceptedTypes;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the page. It shows text of clients, so its security policy allows only its own scripts. Scripts
 * and styles need no login, because they contain no data and the login form is among them.
 */
@Path("/")
public final class PageFiles {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /** A comment that begins its line. Only its line breaks are served, so that the line numbers stay. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(//.*|/\\*\\*(?s:.*?)\\*/)");

    private static final Properties LIBRARIES = libraries();

    /** The files that have been requested. A name without a file is not kept. */
    private final Map<String, Loaded> files = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // never modified or compared
    private record Loaded(byte[] plain, byte[] gzip, String tag) {}

    /** A browser gets the page without a login, and the page then asks for one. See {@code LoginChallenge}. */
    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public Response page(@Context Request request) {
        if (ContextPath.lacksLastSlash(request.getRequest())) {
            // The links of the page are relative to its folder.
            return Response.status(302)
                    .header("Location", ContextPath.root(request.getRequest()))
                    .build();
        }
        return file("index.html", request);
    }

    @GET
    @Path("{name:page.css|page.js|icon.svg}")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
    public Response file(@PathParam("name") String name, @Context Request request) {
        Loaded file = files.computeIfAbsent(name, PageFiles::load);
        if (file == null) {
            return Problem.notFound().response();
        }
        boolean isCurrent = file.tag.equals(request.getHeader("If-None-Match"));
        Response.ResponseBuilder response = Response.status(isCurrent ? 304 : 200)
                .header("Content-Security-Policy", POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .header("Cache-Control", "no-cache")
                .header("Vary", "Accept-Encoding")
                .header("ETag", file.tag);
        if (isCurrent) {
            return response.build();
        }
        boolean isGzip = AcceptedTypes.acceptsGzip(request.getRequest());
        byte[] content = isGzip ? file.gzip : file.plain;
        return response.header("Content-Type", TYPES.get(name.substring(name.indexOf('.') + 1)))
                .header("Content-Encoding", isGzip ? "gzip" : null)
                .header("Content-Length", content.length)
                .entity(content)
                .build();
    }

    @GET
    @Path("modules/{folder:data|parts|views|lib}/{file}")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
    public Response module(
            @PathParam("folder") String folder, @PathParam("file") String file, @Context Request request) {
        return file.matches("[a-z]+\\.(js|css)")
                ? file("modules/" + folder + "/" + file, request)
                : Problem.notFound().response();
    }

    private static Properties libraries() {
        try (InputStream in = PageFiles.class.getResourceAsStream("libraries.properties")) {
            Properties paths = new Properties();
            paths.load(in);
            return paths;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static @Nullable Loaded load(String name) {
        try (InputStream in = PageFiles.class.getResourceAsStream(LIBRARIES.getProperty(name, name))) {
            if (in == null) {
                return null;
            }
            // A browser resolves the name of a package only with an inline import map, which the policy forbids.
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("from\"preact\"", "from\"./preact.js\"");
            byte[] plain = COMMENT.matcher(text)
                    .replaceAll(comment -> comment.group().replaceAll(".+", ""))
                    .getBytes(StandardCharsets.UTF_8);
            ByteArrayOutputStream gzip = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(gzip)) {
                out.write(plain);
            }
            CRC32 sum = new CRC32();
            sum.update(plain);
            return new Loaded(plain, gzip.toByteArray(), "W/\"" + Long.toHexString(sum.getValue()) + "\"");
        } catch (IOException broken) {
            throw new UncheckedIOException(name + " cannot be read from this build", broken);
        }
    }
}
