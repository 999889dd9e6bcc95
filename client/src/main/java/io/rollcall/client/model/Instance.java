package io.rollcall.client.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The data that an instance registers about itself, also called its statement. An operator's status override and the
 * state of the lease are kept apart, in {@link Registration}.
 *
 * @param key application and instance id
 * @param idGiven whether the client sent an instance id. If not, the key was derived from the host name, and answers
 *     omit the id.
 * @param hostName never blank
 * @param ipAddr never blank
 * @param status the status that the instance reports
 * @param metadata free key-value pairs, in the order in which the client sent them
 * @param lastDirtyTimestamp time of the last change, in milliseconds since the epoch by the instance's own clock. It is
 *     the only version number of the Eureka protocol. Not negative.
 */
public record Instance(
        InstanceKey key,
        boolean idGiven,
        String hostName,
        String ipAddr,
        InstanceStatus status,
        Port port,
        Port securePort,
        DataCenter dataCenter,
        LeaseTerms lease,
        Map<String, String> metadata,
        Links links,
        Vips vips,
        Labels labels,
        long lastDirtyTimestamp) {

    public Instance {
        if (hostName.isBlank()) {
            throw new InvalidInstanceException("Missing hostname");
        }
        if (ipAddr.isBlank()) {
            throw new InvalidInstanceException("Missing ip address");
        }
        if (lastDirtyTimestamp < 0) {
            throw new InvalidInstanceException("lastDirtyTimestamp " + lastDirtyTimestamp + " is negative");
        }
        metadata = Pairs.copyOf(metadata);
    }

    /**
     * Returns an instance that is UP at a plain port, with the id {@code HOST:APP:PORT}.
     *
     * @param host the name or IP address that callers use
     * @throws InvalidInstanceException if a name is blank, or the port is not 1 to 65535
     */
    public static Instance of(String app, String host, int port) {
        return of(app, host + ":" + app + ":" + port, host, host, new Port(port, true));
    }

    /**
     * Returns an instance that has Eureka's defaults for all other fields.
     *
     * @throws InvalidInstanceException if a name is blank, or the port is enabled and 0
     */
    public static Instance of(String app, String id, String hostName, String ipAddr, Port port) {
        if (port.enabled() && port.number() == 0) {
            throw new InvalidInstanceException("nobody can call port 0; give the port that the server has bound");
        }
        return new Instance(
                new InstanceKey(app, id),
                true,
                hostName,
                ipAddr,
                InstanceStatus.UP,
                port,
                new Port(443, false),
                DataCenter.MY_OWN,
                LeaseTerms.DEFAULT,
                Map.of(),
                Links.NONE,
                new Vips(app, app),
                Labels.NONE,
                0);
    }

    public String app() {
        return key.app();
    }

    public String id() {
        return key.id();
    }

    public Instance withKey(InstanceKey newKey) {
        if (newKey.equals(key)) {
            return this;
        }
        return copy(newKey, status, securePort, dataCenter, lease, metadata, links, vips, labels, lastDirtyTimestamp);
    }

    public Instance withStatus(InstanceStatus newStatus) {
        if (newStatus == status) {
            return this;
        }
        return copy(key, newStatus, securePort, dataCenter, lease, metadata, links, vips, labels, lastDirtyTimestamp);
    }

    public Instance withLastDirtyTimestamp(long newDirty) {
        return newDirty == lastDirtyTimestamp
                ? this
                : copy(key, status, securePort, dataCenter, lease, metadata, links, vips, labels, newDirty);
    }

    public Instance withMetadata(Map<String, String> newMetadata) {
        return copy(key, status, securePort, dataCenter, lease, newMetadata, links, vips, labels, lastDirtyTimestamp);
    }

    /** Returns a copy with {@code pairs} added; a pair replaces an existing one of the same name. */
    public Instance withMoreMetadata(Map<String, String> pairs) {
        Map<String, String> merged = new LinkedHashMap<>(metadata);
        merged.putAll(pairs);
        return withMetadata(merged);
    }

    public Instance withLease(LeaseTerms newLease) {
        if (newLease.equals(lease)) {
            return this;
        }
        return copy(key, status, securePort, dataCenter, newLease, metadata, links, vips, labels, lastDirtyTimestamp);
    }

    public Instance withVips(Vips newVips) {
        return copy(key, status, securePort, dataCenter, lease, metadata, links, newVips, labels, lastDirtyTimestamp);
    }

    public Instance withSecurePort(Port newPort) {
        return copy(key, status, newPort, dataCenter, lease, metadata, links, vips, labels, lastDirtyTimestamp);
    }

    public Instance withLinks(Links newLinks) {
        return copy(key, status, securePort, dataCenter, lease, metadata, newLinks, vips, labels, lastDirtyTimestamp);
    }

    public Instance withDataCenter(DataCenter newDataCenter) {
        return copy(key, status, securePort, newDataCenter, lease, metadata, links, vips, labels, lastDirtyTimestamp);
    }

    public Instance withLabels(Labels newLabels) {
        return copy(key, status, securePort, dataCenter, lease, metadata, links, vips, newLabels, lastDirtyTimestamp);
    }

    private Instance copy(
            InstanceKey key,
            InstanceStatus status,
            Port securePort,
            DataCenter dataCenter,
            LeaseTerms lease,
            Map<String, String> metadata,
            Links links,
            Vips vips,
            Labels labels,
            long lastDirtyTimestamp) {
        return new Instance(
                key,
                idGiven,
                hostName,
                ipAddr,
                status,
                port,
                securePort,
                dataCenter,
                lease,
                metadata,
                links,
                vips,
                labels,
                lastDirtyTimestamp);
    }
}
