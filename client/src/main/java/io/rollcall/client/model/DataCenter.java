package io.rollcall.client.model;

import java.util.Map;

/**
 * The data centre that an instance runs in. Kind and name always agree, because Spring clients stop refreshing their
 * whole registry when one data centre has the name of one kind and the fields of the other. If either says Amazon, the
 * constructor sets both to Amazon.
 *
 * @param kind which of the two JSON shapes Eureka writes
 * @param name {@code Amazon} for {@link Kind#AMAZON}, otherwise {@code MyOwn} or {@code Netflix}
 * @param metadata the cloud's data about the machine; empty unless {@link Kind#AMAZON}
 */
public record DataCenter(Kind kind, String name, Map<String, String> metadata) {
    /** The two shapes of {@code dataCenterInfo}: without metadata, and with the metadata of Amazon EC2. */
    public enum Kind {
        PLAIN,
        AMAZON
    }

    /** The default of Eureka clients that run outside Amazon EC2. */
    public static final DataCenter MY_OWN = new DataCenter(Kind.PLAIN, "MyOwn", Map.of());

    public DataCenter {
        switch (name) {
            case "MyOwn", "Amazon", "Netflix" -> {}
            // The message omits the name, which may be long or unprintable.
            default -> throw new InvalidInstanceException("dataCenterInfo name is not one of MyOwn, Amazon, Netflix");
        }
        if (kind == Kind.AMAZON || name.equals("Amazon")) {
            kind = Kind.AMAZON;
            name = "Amazon";
        }
        metadata = kind == Kind.AMAZON ? Pairs.copyOf(metadata) : Map.of();
    }
}
