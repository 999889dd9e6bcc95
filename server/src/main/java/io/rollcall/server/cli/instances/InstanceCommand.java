package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeCommand;
import picocli.CommandLine.Parameters;

/** A command with the arguments {@code APP ID}. */
abstract class InstanceCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "Name of the application, in any letter case.")
    private String app = "";

    @Parameters(index = "1", paramLabel = "ID", description = "ID of the instance, as rollcall ls APP shows it.")
    private String id = "";

    InstanceClient connect(Console console) {
        InstanceKey key = InstanceClient.key(app, id);
        return new InstanceClient(at.connect(console), key);
    }
}
