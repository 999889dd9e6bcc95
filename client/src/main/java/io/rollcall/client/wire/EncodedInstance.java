package io.rollcall.client.wire;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data that an instance registers about itself, as encoded JSON. It is encoded once, on arrival; the same bytes are
 * stored, sent to other nodes and copied into every answer. Only the fields that decisions and look-ups need are stored
 * beside the bytes, because a registry holds very many instances. Immutable.
 */
public final class EncodedInstance {
    /** Odd, with its one-bits spread over the whole word, so that factors do not cancel out. */
    private static final long MIX = 0x9E3779B97F4A7C15L;

    /** The platform creates a digest by reflection, which is too slow for each registration. */
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(Sha256::newDigest);

    private final byte[] members;
    private final InstanceStatus status;
    private final LeaseTerms lease;
    private final @Nullable String vips;
    private final @Nullable String secureVips;
    private final long lastDirtyTimestamp;

    /** Computed on first use; 0 before that. Two threads may both compute it, with the same result. */
    private volatile long membersHash;

    private EncodedInstance(
            byte[] members, InstanceStatus status, LeaseTerms lease, Vips vips, long lastDirtyTimestamp) {
        this.members = members;
        this.status = status;
        this.lease = lease.equals(LeaseTerms.DEFAULT) ? LeaseTerms.DEFAULT : lease;
        this.vips = interned(vips.plain());
        this.secureVips = Objects.equals(vips.secure(), this.vips) ? this.vips : interned(vips.secure());
        this.lastDirtyTimestamp = lastDirtyTimestamp;
    }

    private EncodedInstance(EncodedInstance from, InstanceStatus status) {
        this.members = from.members;
        this.status = status;
        this.lease = from.lease;
        this.vips = from.vips;
        this.secureVips = from.secureVips;
        this.lastDirtyTimestamp = from.lastDirtyTimestamp;
        this.membersHash = from.membersHash;
    }

    /** Thousands of instances have the same virtual address. */
    private static @Nullable String interned(@Nullable String vips) {
        return vips == null ? null : vips.intern();
    }

    public static EncodedInstance of(Instance instance) {
        byte[] members = EurekaJson.statement(instance);
        return committed(members, instance.status(), instance.lease(), instance.vips(), instance.lastDirtyTimestamp());
    }

    /**
     * Restores an instance received from another node. The bytes are decoded, so nothing they contain is taken on trust.
     *
     * @param key the key that the instance must have
     * @param members result of {@link #members()} at the sender; not copied, must not be modified
     * @throws IllegalArgumentException if the bytes do not encode this instance
     */
    public static EncodedInstance restored(InstanceKey key, byte[] members, InstanceStatus status, LeaseTerms lease) {
        Instance instance = EurekaJson.readStatement(members).shown().instance();
        if (!instance.key().equals(key)) {
            throw new IllegalArgumentException("a statement of another instance");
        }
        return committed(members, status, lease, instance.vips(), instance.lastDirtyTimestamp());
    }

    /**
     * Restores an instance from the log of the persistent entries without decoding it: the proposing member has
     * validated it. The bytes are not copied and must not be modified.
     */
    public static EncodedInstance committed(
            byte[] members, InstanceStatus status, LeaseTerms lease, Vips vips, long lastDirtyTimestamp) {
        return new EncodedInstance(members, status, lease, vips, lastDirtyTimestamp);
    }

    /** Computes the hash now, so that later calls find it, and returns this. */
    public EncodedInstance hashed() {
        membersHash();
        return this;
    }

    private long membersHash() {
        long hash = membersHash;
        if (hash == 0) {
            hash = ByteBuffer.wrap(SHA_256.get().digest(members)).getLong();
            membersHash = hash;
        }
        return hash;
    }

    /** Returns a copy with another status. The bytes do not contain the status and are shared. */
    public EncodedInstance withStatus(InstanceStatus newStatus) {
        return newStatus == status ? this : new EncodedInstance(this, newStatus);
    }

    /** Decodes the instance. Each call decodes it again. */
    public Instance instance() {
        return EurekaJson.readStatement(members)
                .shown()
                .instance()
                .withStatus(status)
                .withLease(lease);
    }

    /** Members of the instance's JSON object, without braces. Not a copy: must not be modified. */
    @SuppressWarnings("ReturnArrayOrCollectionDirectly")
    public byte[] members() {
        return members;
    }

    public InstanceStatus status() {
        return status;
    }

    public LeaseTerms lease() {
        return lease;
    }

    /** Comma-separated virtual addresses; null if there are none. */
    public @Nullable String vips() {
        return vips;
    }

    /** Comma-separated secure virtual addresses; null if there are none. */
    public @Nullable String secureVips() {
        return secureVips;
    }

    /** The timestamp as the client sent it. Renewals are compared with it. */
    public long lastDirtyTimestamp() {
        return lastDirtyTimestamp;
    }

    /** A hash that is equal for equal instances on every node and platform. */
    public long contentHash() {
        long mixed = membersHash();
        mixed = mixed * MIX + status.name().hashCode();
        mixed = mixed * MIX + lease.renewalSeconds();
        return mixed * MIX + lease.durationSeconds();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EncodedInstance that
                && status == that.status
                && lease.equals(that.lease)
                && Arrays.equals(members, that.members);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(contentHash());
    }

    @Override
    public String toString() {
        return status + " {" + new String(members, StandardCharsets.UTF_8) + "}";
    }
}
