package io.rollcall.server.cli.migration;

import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.protocol.eureka.ApplicationListResource;
import io.rollcall.server.registry.compose.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a registry as Eureka clients do. Tries the usual paths below the given URL. */
public record ListingReader(RegistryHttp http) {

    public Listing read(RegistryAddress address) {
        return read(address, address.bases());
    }

    /** Reads a Rollcall node's own instances. The node does not count this request as that of a caller. */
    public Listing inspect(RegistryAddress address) {
        URI base = address.root().resolve("eureka/");
        OutgoingRequest request = request(address, base.resolve("apps?own=true"))
                .with(HttpTransport.APPLICATION_HEADER, ApplicationListResource.INSPECTOR);
        RegistryHttp.Answer answer = http.send(address, request, RegistryHttp.MAX_BYTES);
        if (answer.status() != 200) {
            throw RegistryHttp.refused(address, answer);
        }
        try {
            List<UnusableInstance> unusable = new ArrayList<>();
            return new Listing(base, registered(parse(base, answer, unusable)), unusable);
        } catch (IOException broken) {
            throw new CommandFailedException(String.valueOf(broken.getMessage()));
        }
    }

    /** Reads a namespace, or all of a registry that has no namespaces. */
    Listing read(RegistryAddress address, OptionValue namespace, Consumer<String> notes) {
        List<URI> inside = address.in(namespace).bases();
        Listing listing = read(
                address,
                Stream.concat(inside.stream(), address.bases().stream())
                        .distinct()
                        .toList());
        if (!inside.contains(listing.base())) {
            notes.accept(address + " has no namespaces, so all of it is read.");
        }
        return listing;
    }

    private Listing read(RegistryAddress address, List<URI> bases) {
        @Nullable String first = null;
        for (URI base : bases) {
            RegistryHttp.Answer answer =
                    http.send(address, request(address, base.resolve("apps")), RegistryHttp.MAX_BYTES);
            if (answer.status() == 404) {
                continue;
            }
            if (answer.status() != 200) {
                throw RegistryHttp.refused(address, answer);
            }
            try {
                return snapshot(address, base, answer);
            } catch (IOException noRegistry) {
                // A registry may be at another path.
                first = first == null ? noRegistry.getMessage() : first;
            }
        }
        if (first != null) {
            throw new CommandFailedException(first);
        }
        throw new CommandFailedException("there is no registry at " + address + ": nothing is found (404) at any of "
                + bases.stream().map(base -> base.getPath() + "apps").toList()
                + "; give the URL that Eureka clients are given");
    }

    private static OutgoingRequest request(RegistryAddress address, URI list) {
        return RegistryHttp.request(address, "GET", list)
                .with("Accept", "application/json")
                .with("Accept-Encoding", "gzip");
    }

    /** A Rollcall is read again if borrowed instances may hide its own, or if it may show held ones as UNKNOWN. */
    private Listing snapshot(RegistryAddress address, URI base, RegistryHttp.Answer answer) throws IOException {
        List<UnusableInstance> unusable = new ArrayList<>();
        Applications listed = parse(base, answer, unusable);
        List<Instance> borrowed = listed.instances()
                .map(RegisteredInstance::instance)
                .filter(Origin::isMarked)
                .toList();
        if (!borrowed.isEmpty()
                || listed.instances().anyMatch(each -> each.instance().status() == InstanceStatus.UNKNOWN)) {
            RegistryHttp.Answer own =
                    http.send(address, request(address, base.resolve("apps?own=true")), RegistryHttp.MAX_BYTES);
            if (own.status() == 200) {
                unusable.clear();
                listed = parse(base, own, unusable);
            } else if (own.status() != 404 || !borrowed.isEmpty()) {
                // Only another kind of registry may lack this route.
                throw RegistryHttp.refused(address, own);
            }
        }
        return new Listing(base, registered(listed), unusable, borrowed);
    }

    private static Applications parse(URI base, RegistryHttp.Answer answer, List<UnusableInstance> unusable)
            throws IOException {
        String type = answer.header("Content-Type").toLowerCase(Locale.ROOT);
        if (!type.contains("json")) {
            throw new IOException("what responds at " + base + "apps is no registry: it sends "
                    + (type.isEmpty() ? "no type of content" : type)
                    + " where a Eureka server sends JSON; give the URL that Eureka clients are given");
        }
        try (InputStream json = answer.unpacked()) {
            return EurekaJson.readApplications(json, unusable::add);
        } catch (IOException | MalformedDocumentException | InvalidInstanceException broken) {
            throw new IOException(
                    "the response of " + base + "apps is not the list of a registry, or was cut off on its way: "
                            + broken.getMessage() + "; try again, and look at what stands between",
                    broken);
        }
    }

    /** Leaves out what a Rollcall has borrowed or copied: it belongs to another registry. */
    private static List<Application> registered(Applications listed) {
        List<Application> registered = new ArrayList<>();
        for (Application application : listed.applications()) {
            var own = application.instances().stream()
                    .filter(each -> !Origin.isMarked(each.instance()))
                    .toList();
            if (!own.isEmpty() || application.instances().isEmpty()) {
                registered.add(new Application(application.name(), own));
            }
        }
        return registered;
    }
}
