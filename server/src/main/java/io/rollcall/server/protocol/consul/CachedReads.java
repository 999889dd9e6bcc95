package io.rollcall.server.protocol.consul;

import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/** The fast paths of the catalog, for the routes that clients poll. */
final class CachedReads {
    private CachedReads() {}

    record Names(CatalogResource resource) implements FastPath {
        @Override
        public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return resource.cached(request, asked -> new CatalogQuery.Names(asked.namespace()), mostBytes);
        }
    }

    record Instances(CatalogResource resource) implements FastPath {
        @Override
        public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return resource.cached(request, asked -> asked.instances(false), mostBytes);
        }
    }

    record InstancesWithChecks(CatalogResource resource) implements FastPath {
        @Override
        public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return resource.cached(request, asked -> asked.instances(true), mostBytes);
        }
    }
}
