package io.rollcall.server.cli.instances;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeOptions;
import java.util.function.Function;

/** Removes an override, and prints the status that results from a change. */
record StatusChange(NodeOptions at, JsonOption json) {
    private static final String UNKNOWN = InstanceStatus.UNKNOWN.name();

    int removeOverride(InstanceClient instance, InstanceDocument before, Console console) {
        instance.refusalOfPod(before).ifPresent(refusal -> {
            throw refusal;
        });
        instance.clearOverride(ownStatus(before));
        return report(instance, now -> withoutOverride(instance, now), console);
    }

    /** An override replaces the registered status of an instance that is down. UNKNOWN makes it register again. */
    private static String ownStatus(InstanceDocument instance) {
        boolean isReplaced = instance.stated().equals(instance.overriddenStatus())
                && !instance.stated().equals("UP");
        return isReplaced ? UNKNOWN : instance.stated();
    }

    /** The weight 0 or a failed health check can keep an instance from the status that it reports. */
    String withoutOverride(InstanceClient instance, InstanceDocument now) {
        if (now.status().equals(UNKNOWN)) {
            return " until its next heartbeat.";
        }
        if (now.holdReason() != null) {
            return ", but it is held and seems dead. To see the cause: " + at.suggest("why", instance);
        }
        return now.status().equals(now.stated())
                ? ", which is the status that it reports."
                : " without an override. To see the cause: " + at.suggest("why", instance);
    }

    /** @param remark returns the rest of the line after the status */
    int report(InstanceClient instance, Function<InstanceDocument, String> remark, Console console) {
        if (json.isWanted()) {
            console.printJson(instance.ask("GET", ""));
        } else {
            InstanceDocument now = instance.document();
            console.out().println(instance.name() + " is " + PrintedText.status(now.status()) + remark.apply(now));
        }
        return 0;
    }
}
