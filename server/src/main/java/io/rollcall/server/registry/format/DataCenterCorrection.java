package io.rollcall.server.registry.format;

import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.EurekaNames;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Arrays;

/**
 * Corrects instances whose records come from nodes of the first release. Those may hold a data centre that is named
 * Amazon and has the class of the other kind, and a Spring client that reads one such entry stops refreshing its whole
 * list. Only what is served is corrected: versions and digests depend on the bytes of the record.
 */
public final class DataCenterCorrection {
    /** The faulty JSON member. No JSON string can contain this text, because quotes in strings are escaped. */
    private static final byte[] MIXED = EurekaJson.utf8(
            "\"dataCenterInfo\":{\"@class\":\"" + EurekaNames.PLAIN_DATA_CENTER + "\",\"name\":\"Amazon\"");

    /** For each ASCII character, its distance from the end of {@link #MIXED}; the whole length if it is not in it. */
    private static final int[] DISTANCES = distances();

    private DataCenterCorrection() {}

    private static int[] distances() {
        int[] distances = new int[128];
        Arrays.fill(distances, MIXED.length);
        for (int i = 0; i < MIXED.length - 1; i++) {
            distances[MIXED[i]] = MIXED.length - 1 - i;
        }
        return distances;
    }

    /** Searches by the method of Horspool, which skips most bytes: every change of an instance is checked. */
    private static boolean isMixed(byte[] members) {
        int end = MIXED.length;
        while (end <= members.length) {
            if (Arrays.equals(members, end - MIXED.length, end, MIXED, 0, MIXED.length)) {
                return true;
            }
            byte last = members[end - 1];
            end += last < 0 ? MIXED.length : DISTANCES[last];
        }
        return false;
    }

    /** Returns the same instance if its record is correct. */
    public static LiveInstance of(LiveInstance shown) {
        return isMixed(shown.encoded().members())
                ? shown.withEncoded(EncodedInstance.of(shown.encoded().instance()))
                : shown;
    }
}
