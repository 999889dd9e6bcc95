package io.rollcall.server.registry.format;

import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaNames;
import io.rollcall.replication.replica.state.SavedInstance;
import java.nio.charset.StandardCharsets;

/**
 * Finds a fault in the stored data of release 1: a data centre that is named Amazon and has the class of the other kind. A
 * Spring client that reads one such entry stops refreshing its whole list. Encoding the instance again corrects it.
 */
public final class DataCenterCorrection {
    /** The faulty JSON member. No JSON string can contain this text, because quotes in strings are escaped. */
    private static final String MIXED =
            "\"dataCenterInfo\":{\"@class\":\"" + EurekaNames.PLAIN_DATA_CENTER + "\",\"name\":\"Amazon\"";

    private DataCenterCorrection() {}

    public static boolean isNeeded(EncodedInstance stored) {
        return new String(stored.members(), StandardCharsets.ISO_8859_1).contains(MIXED);
    }

    /** Returns the same object if it is correct. */
    public static SavedInstance of(SavedInstance saved) {
        return isNeeded(saved.encoded())
                ? new SavedInstance(
                        saved.key(),
                        EncodedInstance.of(saved.encoded().instance()),
                        saved.override(),
                        saved.overrideStamp(),
                        saved.registeredAtMillis(),
                        saved.serviceUpAtMillis(),
                        saved.longLeaseLeft(),
                        saved.values(),
                        saved.removedPieces())
                : saved;
    }
}
