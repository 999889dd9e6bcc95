package io.rollcall.server.protocol.v1;

import static io.rollcall.client.internal.http.HttpTransport.CONFIRMS_HEADER;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.AcceptedTypes;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.api.http.RelayHeader;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.ReceiptRelay;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.HangUps;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.WatchFilter;
import io.rollcall.server.registry.watch.WatchHub;
import io.rollcall.server.registry.watch.WatchRequest;
import io.rollcall.server.registry.watch.WatchToken;
import io.rollcall.server.registry.watch.receipts.Receipts;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/** Starts watches: streams of events, or one answer after the next change (long polling). */
@Path(NativeApiFeature.BASE + "/watch")
public record WatchResource(WatchHub hub, OwnStanding standing, ReceiptRelay receipts, Executor longPolls)
        implements DirectResource {
    /** The heap for each name in a filter, and for each character of the query, in all their copies. */
    private static final int NAME_BYTES = 128;

    /** The heap for a name that no other watcher has in the index of the hub. */
    private static final int INDEXED_NAME_BYTES = 320;

    private static final int CHARACTER_BYTES = 6;

    private static final int FULL_RETRY_SECONDS = 5;
    private static final int LONGEST_NAME = Interest.LONGEST_NAME;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(30);

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, immediate = true, needsSync = true)
    public @Nullable Reply watch(Request request, byte[] body) {
        Namespace namespace = ContextPath.namespace(request.getRequest());
        return start(
                request,
                new WatchFilter(namespace, names(request, "apps"), names(request, "vips"), names(request, "prefix")));
    }

    /** Watches only some applications. */
    @GET
    @Path("applications")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, immediate = true, needsSync = true)
    public @Nullable Reply follow(Request request, byte[] body) {
        for (String other : List.of("apps", "vips", "prefix")) {
            if (request.getParameter(other) != null) {
                throw ProblemException.badRequest(other + " is a parameter of /api/v1/watch; this route takes names");
            }
        }
        Interest interest = new Interest(
                names(request, "names"),
                Parameters.flag("all-names", request.getParameter("all-names")).orElse(false));
        return start(request, WatchFilter.following(ContextPath.namespace(request.getRequest()), interest));
    }

    /**
     * Accepts a watcher's receipt for a drain. The right to read is enough, because only that watcher knows the
     * receipt.
     */
    @POST
    @Path("confirm")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, immediate = true)
    public Reply confirm(Request request, byte[] body) {
        UUID receipt = Optional.ofNullable(request.getParameter("receipt"))
                .flatMap(Receipts::parse)
                .orElseThrow(() -> ProblemException.badRequest("receipt must be the value from a confirm event"));
        return receipts.take(receipt)
                ? Reply.empty(204)
                : Problem.overloaded("too many receipts wait for other nodes").reply();
    }

    private boolean isGoodEnough(@Nullable String betterThan) {
        return betterThan == null
                || standing.offered()
                        .isBetterThan(Standing.named(betterThan)
                                .orElseThrow(() ->
                                        ProblemException.badRequest("better-than must be OLD_ENTRIES or CUT_OFF")));
    }

    private @Nullable Reply start(Request request, WatchFilter filter) {
        if (!isGoodEnough(request.getParameter("better-than"))) {
            return Problem.notReady("the standing of this node is " + standing.offered() + "; watch another")
                    .reply();
        }
        InetAddress address = HttpCallers.client(request.getRequest()).address();
        WatchRequest asked = asked(request, filter, address == null ? InetAddress.getLoopbackAddress() : address);
        NIOConnection connection = (NIOConnection) request.getRequest().getConnection();
        Optional<String> full = ConnectionMemory.of(connection)
                .startWatch(filterBytes(request, asked.filter()) + CallerTable.Claim.bytes(asked.claim()))
                .or(() -> hub.admit(asked.address()));
        if (full.isPresent()) {
            return new Problem(ProblemCode.NO_ROOM_FOR_WATCHER, full.get(), FULL_RETRY_SECONDS).reply();
        }
        Response response = request.getResponse();
        response.setStatus(200);
        response.setContentType(asked.patience() == null ? "text/event-stream" : "application/json");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("X-Accel-Buffering", "no");
        if (!response.isSuspended()) {
            response.suspend();
        }
        if (asked.confirms() || (filter.interest() != null && asked.patience() == null)) {
            // Detect disconnects, so that a drain does not wait for a client that has left. Also, a client that follows
            // on demand opens a new stream for each new name, and its old streams must not count as watchers or
            // callers.
            HangUps.detect(response, connection);
        }
        new WatchConnection(hub, longPolls, response, connection).watch(asked);
        return null;
    }

    private static int filterBytes(Request request, WatchFilter filter) {
        int names =
                filter.apps().size() + filter.vips().size() + filter.prefixes().size();
        int characters = request.getRequest().getQueryStringDC().getLength();
        return INDEXED_NAME_BYTES * filter.names().map(Set::size).orElse(0)
                + NAME_BYTES * (names + request.getParameterNames().size())
                + CHARACTER_BYTES * characters;
    }

    private static WatchRequest asked(Request request, WatchFilter filter, InetAddress address) {
        Namespace namespace = filter.namespace();
        String accept = request.getHeader("Accept");
        AcceptedTypes accepted = AcceptedTypes.read(accept == null ? "" : accept);
        boolean document = accepted.json() > accepted.of("text", "event-stream");
        return new WatchRequest(
                filter,
                since(request),
                document ? Parameters.wait(request.getParameter("wait"), DEFAULT_WAIT, LONGEST_WAIT) : null,
                address,
                Admission.identity(request.getRequest()),
                HttpCallers.claim(request.getRequest()),
                Admission.whileCurrent(request.getRequest(), namespace),
                RelayHeader.parse(request.getHeader(RelayHeader.NAME)),
                !document
                        && Parameters.flag(CONFIRMS_HEADER, request.getHeader(CONFIRMS_HEADER))
                                .orElse(false));
    }

    private static NavigableSet<String> names(Request request, String parameter) {
        TreeSet<String> names = new TreeSet<>();
        String[] lists = request.getParameterValues(parameter);
        for (String list : lists == null ? new String[0] : lists) {
            for (String name : list.split(",", -1)) {
                if (name.isBlank() || name.length() > LONGEST_NAME) {
                    throw ProblemException.badRequest(parameter + " is a list of names of at most " + LONGEST_NAME
                            + " characters, with commas between");
                }
                names.add(name.strip());
            }
        }
        if (names.size() > WatchFilter.MOST) {
            throw ProblemException.badRequest(parameter + " has more than " + WatchFilter.MOST + " names");
        }
        return names;
    }

    private static @Nullable WatchToken since(Request request) {
        String event = request.getHeader("Last-Event-ID");
        String text = event != null && !event.isEmpty() ? event : request.getParameter("since");
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return WatchToken.read(text).orElse(null);
        } catch (IllegalArgumentException broken) {
            throw ProblemException.badRequest("since: " + broken.getMessage());
        }
    }
}
