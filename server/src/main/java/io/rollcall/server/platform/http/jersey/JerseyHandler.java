package io.rollcall.server.platform.http.jersey;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.InstanceRequest;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.RouteHandler;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.net.URI;
import java.security.Principal;
import java.util.function.Function;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.glassfish.jersey.inject.hk2.AbstractBinder;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.model.Parameter;
import org.glassfish.jersey.server.spi.Container;
import org.glassfish.jersey.server.spi.internal.ResourceMethodInvocationHandlerProvider;
import org.glassfish.jersey.server.spi.internal.ValueParamProvider;
import org.jspecify.annotations.Nullable;

/** Passes requests to Jersey, whose own adapter does not support requests that are already suspended. */
public final class JerseyHandler implements Container, RouteHandler {
    /** The host in Jersey's URIs. No resource uses the host that a client sent, which may be invalid in a URI. */
    private static final String HERE = "http://localhost";

    private static final URI BASE = URI.create(HERE + "/");

    private final ResourceConfig configuration;
    private final AsyncResponses later;
    private final ReplySender sender;

    /** Null until its first use. Only a thread with the lock of this sets it. */
    private volatile @Nullable ApplicationHandler application;

    public JerseyHandler(ResourceConfig resources, AsyncResponses later, ReplySender sender) {
        // The lowest priority runs last, so this filter also sees a body that another one has added.
        configuration = resources.register(new LargeBodies(), 1);
        this.later = later;
        this.sender = sender;
    }

    /** Sets up Jersey, unless that is done. In a new JVM, this can take a second. */
    public synchronized ApplicationHandler load() {
        ApplicationHandler loaded = application;
        if (loaded == null) {
            loaded = new ApplicationHandler(configuration, new AbstractBinder() {
                @Override
                protected void configure() {
                    bind(later).to(ResourceMethodInvocationHandlerProvider.class);
                    bind(new RequestParameter()).to(ValueParamProvider.class);
                }
            });
            application = loaded;
            loaded.onStartup(this);
        }
        return loaded;
    }

    public synchronized void end() {
        if (application != null) {
            application.onShutdown(this);
        }
    }

    @Override
    public @Nullable Reply answer(Request request, Response response, byte[] body) {
        ApplicationHandler resources = getApplicationHandler();
        ContainerRequest asked = new ContainerRequest(
                BASE,
                uri(request),
                request.getMethod().getMethodString(),
                new Sender(request),
                new MapPropertiesDelegate(),
                resources.getConfiguration());
        MimeHeaders headers = request.getRequest().getHeaders();
        for (int i = 0; i < headers.size(); i++) {
            asked.header(headers.getName(i).toString(), headers.getValue(i).toString());
        }
        asked.setWriter(new JerseyResponse(request, response, body, later, sender));
        resources.handle(asked);
        return null;
    }

    private static URI uri(Request request) {
        String query = request.getQueryString();
        String path = HERE + request.getRequestURI();
        return URI.create(query == null ? path : path + "?" + RawPath.encoded(query));
    }

    @Override
    public ResourceConfig getConfiguration() {
        return getApplicationHandler().getConfiguration();
    }

    @Override
    public ApplicationHandler getApplicationHandler() {
        ApplicationHandler loaded = application;
        return loaded == null ? load() : loaded;
    }

    @Override
    public void reload() {
        throw new UnsupportedOperationException("the resources are those of the start");
    }

    @Override
    public void reload(ResourceConfig configuration) {
        reload();
    }

    private static final class LargeBodies implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext asked, ContainerResponseContext answer) {
            ((JerseyResponse) ((ContainerRequest) asked).getResponseWriter()).takeOver((ContainerResponse) answer);
        }
    }

    /** The security context that Jersey requires. No resource uses it. */
    private record Sender(Request request) implements SecurityContext {
        @Override
        public @Nullable Principal getUserPrincipal() {
            return request.getUserPrincipal();
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }

        @Override
        public boolean isSecure() {
            return request.isSecure();
        }

        @Override
        public @Nullable String getAuthenticationScheme() {
            return request.getAuthType();
        }
    }

    /** Injects Grizzly's request, its namespace, the instance in its path, and the body, which has been read already. */
    private static final class RequestParameter implements ValueParamProvider {
        @Override
        public @Nullable Function<ContainerRequest, ?> getValueProvider(Parameter parameter) {
            if (parameter.getRawType() == Request.class && parameter.isAnnotationPresent(Context.class)) {
                return RequestParameter::request;
            }
            if (parameter.getRawType() == Namespace.class && parameter.isAnnotationPresent(Context.class)) {
                return asked -> ContextPath.namespace(request(asked).getRequest());
            }
            if (parameter.getRawType() == InstanceRequest.class && parameter.isAnnotationPresent(Context.class)) {
                return asked -> {
                    var path = asked.getUriInfo().getPathParameters();
                    return new InstanceRequest(request(asked), path.getFirst("app"), path.getFirst("id"));
                };
            }
            return parameter.getRawType() == byte[].class && parameter.getSource() == Parameter.Source.ENTITY
                    ? asked -> ((JerseyResponse) asked.getResponseWriter()).body()
                    : null;
        }

        private static Request request(ContainerRequest asked) {
            return ((JerseyResponse) asked.getResponseWriter()).request();
        }

        @Override
        public PriorityType getPriority() {
            return Priority.HIGH;
        }
    }
}
