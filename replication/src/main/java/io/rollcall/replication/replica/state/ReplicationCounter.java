package io.rollcall.replication.replica.state;

import java.util.Locale;

/** Events of the protocol beyond its normal operation, which operators can count. */
public enum ReplicationCounter {
    /** A renewal arrived here for an instance whose home is silent. */
    TAKEOVER_DEAD,
    /** A renewal arrived here for an instance whose home has restarted since. */
    TAKEOVER_FORMER_LIFE,
    /** An instance renewed here repeatedly, although its home was another node. */
    TAKEOVER_SETTLED,
    /** A renewal could not be forwarded, or was not answered in time. */
    TAKEOVER_UNANSWERED,
    /** The home answered that it does not know the instance: 404. */
    TAKEOVER_UNKNOWN,
    /** The home answered with a newer live copy: 409. */
    TAKEOVER_NEWER,
    /** An instance registered here, although its home was another node. */
    TAKEOVER_REGISTERED,
    /** This node renewed the lease of an instance whose home it is. */
    RENEWED_HOME,
    /** An instance renewed here, although its home was another node. */
    RENEWED_FORWARDED,
    /** This node renewed a lease as the home, because another node forwarded the renewal in a batch. */
    RENEWED_BATCH,
    FORWARDED,
    /** A Eureka peer forwarded a renewal of an instance whose home receives it from that peer as well. */
    HEARD_BESIDE_HOME,
    FORWARD_RENEWED,
    FORWARD_UNKNOWN,
    FORWARD_NEWER,
    /** A live record was refused, because it had already been deleted here. */
    REFUSED_DELETED,
    /** A live record was dropped, because a peer covers it but no longer has it. */
    DROPPED_ABSENT,
    /** The eviction by another node was undone, because this node had received a renewal within the lease. */
    REFUTED,
    /** An instance was removed, because the connection that had registered it closed. */
    DISCONNECTED,
    /** A push did not continue the merged writes; a pull fills the gap. */
    GAP,
    PULL,
    /** A part of a pull contained writes of a third node. */
    PULL_RELAYED,
    /** A peer requested writes below a floor of this node, and received all records instead. */
    FLOOR,
    FULL_SYNC,
    /** A digest round found no difference. */
    DIGEST_EQUAL,
    /** A digest round found a difference, which the next round examines. Writes on their way cause one as well. */
    DIGEST_DIFFERED,
    /** A digest round exchanged the records that differed. */
    DIGEST_REPAIRED,
    /** A digest round received no answer. */
    DIGEST_FAILED,
    /** A digest round repaired a record although neither side lacked a write. */
    DIGEST_REPAIR,
    /** A digest round sent or requested a record that one side lacked. As for older ones, it may be on its way. */
    REPAIR_MISSING,
    /** A digest round requested the peer's newer record. */
    REPAIR_OLDER,
    /** A digest round sent this node's newer record. */
    REPAIR_NEWER,
    /** A digest round found a live record on one side that the other had deleted. */
    REPAIR_DROPPED,
    /** This node requested a content that a peer had sent by hash. */
    CONTENT_ASKED,
    OVERRIDE,
    /** A client's timestamp was too far ahead and was replaced. */
    CLAMPED,
    /** A registration was older than the stored one, and only renewed the lease. */
    OLDER_REGISTRATION,
    /** Such a registration had another address: clients still use the old one. */
    ADDRESS_IGNORED,
    /** A registration had UP in place of OUT_OF_SERVICE or the reverse, and Eureka's rule kept the old status. */
    STATUS_IGNORED,
    /** An instance registered after its eviction, which removed the override set before. */
    OVERRIDE_ENDED,
    /** A new instance was refused, because the registry holds as many as {@code limits.instances} allows. */
    REFUSED_FULL,
    /** A change was refused because of {@code limits.instances-per-namespace}. */
    REFUSED_NAMESPACE_FULL,
    /** A new instance was refused, because the registry has the maximum number of namespaces. */
    REFUSED_NEW_NAMESPACE,
    /** Self-preservation started to hold back evictions. */
    SELF_PRESERVATION,
    /** An instance that self-preservation held was evicted, because another has replaced it. */
    HOLD_REPLACED,
    /** An instance was evicted, because self-preservation had held it for {@code self-preservation.longest-hold}. */
    HOLD_EXPIRED,
    /** Self-preservation held back the removal of orphans. */
    ORPHANS_PRESERVED,
    /** Instances of a home that fell silent without refusing connections stay listed beyond their lease. */
    HOME_HELD,
    EVICTED,
    /** An instance was hidden, because its home is silent. */
    HIDDEN,
    SHOWN,
    /** An instance was removed after it had been hidden for the time of an orphan. */
    ORPHANED,
    /** A remembered instance left the list, because its client did not return after a restart. */
    FORGOTTEN,
    /** An entry that is kept elsewhere replaced an instance. */
    SUPERSEDED,
    COLLECTED,
    /** This node took another incarnation. */
    REINCARNATED,
    /** This node stopped taking writes, because another process has its name. */
    FENCED,
    /** A former incarnation of a node was retired. */
    RETIRED,
    /** An outbox was dropped, so that its peer must pull. The name is a label of a metric. */
    LANE_DROPPED,
    /** A write replaced an older one that was still waiting in an outbox. */
    COALESCED;

    private final String label =
            name().toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("-", ".");

    /** The name in metrics and reports, such as {@code takeover.dead}. */
    public String label() {
        return label;
    }
}
