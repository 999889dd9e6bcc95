package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.platform.logging.Words;
import picocli.CommandLine.Command;

@Command(
        name = "cancel",
        aliases = "deregister",
        description = "Deregisters an instance. If its client is still running, it registers again.")
public final class CancelCommand extends InstanceCommand {
    record Cancelled(String app, String id, boolean comesBack) {}

    @Override
    public int run(Console console) {
        InstanceClient instance = connect(console);
        InstanceFacts before = instance.facts();
        instance.ask("DELETE", "");
        if (json.isWanted()) {
            console.printJson(new Cancelled(instance.key().app(), instance.key().id(), before.isRenewed()));
            return 0;
        }
        console.out().println(instance.name() + " is removed.");
        if (before.isRenewed()) {
            String client = before.vouchedBy().isPresent()
                    ? "If its client runs, it"
                    : "Its client sent a heartbeat "
                            + Words.time(before.listed().sinceRenewal()) + " ago, so it";
            console.out()
                    .println(client + " will come back within " + Words.time(before.renewalInterval())
                            + " unless you stop it.");
            console.out().println("To keep callers away from a running instance, use rollcall maintenance on.");
        } else if (before.listed().remembered()) {
            console.out().println("If its client runs, it will register again.");
        }
        return 0;
    }
}
