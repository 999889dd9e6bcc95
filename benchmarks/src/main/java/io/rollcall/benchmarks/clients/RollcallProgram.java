package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.spring.ClientProbe;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;

/** A program that measures Rollcall's client. It does not register. */
public final class RollcallProgram {
    /** The applications that the client follows. */
    enum Follows {
        NAMED,
        ON_DEMAND,
        EVERYTHING
    }

    private RollcallProgram() {}

    /** Takes the URL of the server, the comma-separated applications to look up, and a {@link Follows}. */
    public static void main(String[] arguments) {
        String[] applications = arguments[1].split(",", -1);
        ClientProbe.measure(applications, () -> {
            ClientSettings.Builder builder = ClientSettings.builder().server(arguments[0]);
            ClientSettings.Builder settings = switch (Follows.valueOf(arguments[2])) {
                case NAMED -> builder.applications(applications);
                case ON_DEMAND -> builder.onDemand(ClientHeap.TIMEOUT);
                case EVERYTHING -> builder;
            };
            RegistryClient client = RegistryClient.start(settings.build());
            client.awaitReady(ClientHeap.TIMEOUT);
            return name -> client.application(name).size();
        });
    }
}
