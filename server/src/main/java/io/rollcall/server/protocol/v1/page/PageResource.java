package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.guard.LoginChallenge;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.ClassPathFile;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.search.InstanceSearch;
import io.rollcall.server.registry.view.RegistryReader;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Serves the web page. It shows text of clients, so its security policy allows only its own scripts. */
@Path("/")
public final class PageResource {
    /** System property. "true" makes the page say that this node is a demo. */
    public static final String DEMO = "rollcall.demo";

    private static final int LONGEST_FILTER = 200;
    private static final String LOGOUT = "rollcall-logout";

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** The files of the page, as alternatives of a path. */
    private static final String FILES =
            "page.css|icon.svg|page.js|registry.js|cluster.js|address.js|filter.js|elements.js|actions.js"
                    + "|connection.js|drain.js|identity.js|protection.js|question.js|requests.js";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private final Map<String, byte[]> files = Stream.of(("index.html|logged-out.html|" + FILES).split("\\|", -1))
            .collect(Collectors.toMap(Function.identity(), name -> ClassPathFile.read(PageResource.class, name)));
    private final PageView view;

    public PageResource(Registry registry, RegistryReader reader) {
        this.view = new PageView(registry, reader);
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response page(@Context Request request) {
        if (ContextPath.lacksLastSlash(request.getRequest())) {
            // The links of the page are relative to its folder.
            return Response.status(302)
                    .header("Location", ContextPath.root(request.getRequest()))
                    .build();
        }
        return file("index.html");
    }

    @GET
    @Path("{name:" + FILES + "}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response file(@PathParam("name") String name) {
        return response(200, name).build();
    }

    private Response.ResponseBuilder response(int status, String name) {
        byte[] content = Objects.requireNonNull(files.get(name));
        return Response.status(status)
                .header("Content-Type", TYPES.get(name.substring(name.indexOf('.') + 1)))
                .header("Content-Length", content.length)
                .header("Content-Security-Policy", POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .header("Cache-Control", "no-cache")
                .entity(content);
    }

    /**
     * Logs a browser out. It forgets a login when an answer is 401, asks for another one, and repeats the request with
     * it. By the cookie the node recognizes the second request.
     *
     * @param attempt differs each time
     */
    @GET
    @Path("logout")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response logOut(
            @QueryParam("attempt") long attempt,
            @CookieParam(LOGOUT) @Nullable String refused,
            @Context Request request) {
        boolean hasLogin = Admission.identity(request.getRequest()) != null;
        if (!hasLogin || String.valueOf(attempt).equals(refused)) {
            return Response.status(303).header("Location", "./").build();
        }
        return response(401, "logged-out.html")
                .header(LoginChallenge.HEADER, LoginChallenge.PASSWORD)
                .cookie(new NewCookie.Builder(LOGOUT)
                        .value(String.valueOf(attempt))
                        .httpOnly(true)
                        .build())
                .build();
    }

    /** Answers what the page shows. The document changes with the page, so it is not part of the API. */
    @GET
    @Path("page.json")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response shown(
            @QueryParam("filter") @DefaultValue("") String filter,
            @QueryParam("status") List<String> statuses,
            @QueryParam("application") @Nullable String application,
            @QueryParam("whole") boolean whole,
            @Context Request request) {
        if (filter.length() > LONGEST_FILTER) {
            throw ProblemException.badRequest(
                    "filter has more than " + LONGEST_FILTER + " characters; use a shorter one");
        }
        Set<InstanceStatus> wanted = EnumSet.noneOf(InstanceStatus.class);
        statuses.forEach(name -> wanted.add(Parameters.status("status", name)));
        Identity caller = Admission.identity(request.getRequest());
        return JsonResponse.of(json -> {
            json.writeBooleanField("demo", Boolean.getBoolean(DEMO));
            view.write(
                    json,
                    ContextPath.namespace(request.getRequest()),
                    InstanceSearch.of(filter, wanted),
                    application,
                    whole,
                    caller);
        });
    }
}
