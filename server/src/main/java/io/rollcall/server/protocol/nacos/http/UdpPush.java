package io.rollcall.server.protocol.nacos.http;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.DatagramPacket;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDatagramChannel;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.protocol.nacos.naming.UsedLogins;
import io.rollcall.server.protocol.nacos.push.PushChannel;
import io.rollcall.server.protocol.nacos.push.PushHub;
import io.rollcall.server.protocol.nacos.push.Subscriber;
import io.rollcall.server.registry.watch.CallerTable.Claim;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pushes changes to HTTP clients as datagrams. These clients also poll, so a lost push only delays them. Thread-safe. */
public final class UdpPush {
    private static final Logger log = LoggerFactory.getLogger(UdpPush.class);

    /** The interval at which a subscriber polls, which renews its subscription. */
    static final int CACHE_MILLIS = 10_000;

    private static final Duration EXPIRY = Duration.ofMillis(2L * CACHE_MILLIS);
    private static final int LARGEST_PLAIN = 1_024;
    private static final int LARGEST_DATAGRAM = 65_000;

    /** A longer listing rarely fits into a datagram, and its copies would need a grant. Its client polls. */
    private static final int LARGEST_LISTING = 1 << 20;

    private final PushHub hub;
    private final Logins logins;
    private final Map<InetSocketAddress, Target> targets = new ConcurrentHashMap<>();
    private volatile @Nullable Channel socket;

    public UdpPush(PushHub hub, Logins logins) {
        this.hub = hub;
        this.logins = logins;
    }

    /** Opens a socket on a free port. Clients send their acknowledgements to the port that a push came from. */
    public void start(InetAddress bind, EventLoopGroup threads) throws IOException {
        ChannelFuture bound = new Bootstrap()
                .group(threads)
                .channel(NioDatagramChannel.class)
                .handler(new Acknowledgements())
                .bind(bind, 0)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("cannot open a UDP socket for pushes to Nacos clients", bound.cause());
        }
        socket = bound.channel();
    }

    /**
     * Begins or renews a subscription, and returns the listing to answer with. Empty if a limit refuses it.
     *
     * @param target must have the address that the request came from, or a caller could aim the node's traffic at others
     */
    Optional<ServiceListing> subscribe(
            InetSocketAddress target, ServiceQuery query, Logins.Admitted client, @Nullable Claim claim) {
        AtomicReference<ServiceListing> listing = new AtomicReference<>();
        try {
            targets.compute(target, (_, known) -> {
                Target current = known == null || known.hasEnded() ? new Target(target) : known;
                Optional.ofNullable(client.login()).ifPresent(current.used::add);
                try {
                    listing.set(current.subscriber.poll(query, claim));
                } catch (NoRoomException refused) {
                    // The subscription has begun, so the target must stay until it expires.
                    log.debug("no room for the list of a new subscriber", refused);
                }
                return current;
            });
        } catch (NacosException limit) {
            log.warn("a Nacos client polls without pushes: {}", limit.getMessage());
        }
        return Optional.ofNullable(listing.get());
    }

    /** Ends the subscriptions whose clients no longer poll, or have lost their rights. */
    public void expire() {
        for (InetSocketAddress target : targets.keySet()) {
            targets.computeIfPresent(
                    target,
                    (_, known) -> !known.hasEnded() && known.subscriber.keepRenewedWithin(EXPIRY) ? known : null);
        }
    }

    private final class Target implements PushChannel {
        private final InetSocketAddress target;
        private final Subscriber subscriber;

        private final UsedLogins used = new UsedLogins();

        Target(InetSocketAddress target) {
            this.target = target;
            subscriber = hub.subscriber(this);
        }

        private boolean hasRights() {
            return used.state(logins) == UsedLogins.State.CURRENT;
        }

        /** Closes the subscriber if it has lost its rights. A client that has others subscribes again at its next poll. */
        boolean hasEnded() {
            if (!hasRights()) {
                subscriber.close();
            }
            return subscriber.isClosed();
        }

        @Override
        public InetAddress address() {
            return target.getAddress();
        }

        @Override
        public @Nullable Identity identity() {
            return used.identity();
        }

        @Override
        public boolean isReady() {
            return socket != null && hasRights();
        }

        @Override
        public void push(long id, ServiceQuery query, ServiceListing listing) {
            Channel channel = socket;
            if (channel == null || listing.length() > LARGEST_LISTING) {
                return;
            }
            byte[] datagram = datagram(id, listing);
            if (datagram.length <= LARGEST_DATAGRAM) {
                ChannelFuture _ = channel.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(datagram), target));
            }
        }

        @Override
        public void disconnect() {
            // UDP has no connection. The next poll subscribes again.
        }
    }

    private static byte[] datagram(long id, ServiceListing listing) {
        byte[] service = listing.document(CACHE_MILLIS);
        byte[] plain = NacosJson.object(json -> {
            json.writeStringField("type", "dom");
            json.writeFieldName("data");
            json.writeUTF8String(service, 0, service.length);
            // Despite its name, clients only repeat this number in their acknowledgement.
            json.writeNumberField("lastRefTime", id);
        });
        if (plain.length <= LARGEST_PLAIN) {
            return plain;
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(plain);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return packed.toByteArray();
    }

    private final class Acknowledgements extends SimpleChannelInboundHandler<DatagramPacket> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket datagram) {
            Target sender = targets.get(datagram.sender());
            if (sender != null) {
                Fields answer = Fields.parse(ByteBufUtil.getBytes(datagram.content()));
                if (answer.text("type").equals("push-ack")) {
                    sender.subscriber.acknowledged((long) answer.number("lastRefTime", 0));
                }
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
            log.debug("ignored a datagram that is no acknowledgement", broken);
        }
    }
}
