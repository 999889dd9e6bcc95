package io.rollcall.server.cli.instances;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.SelectionDocument.Located;
import io.rollcall.server.cli.console.PrintedText;

/** The cells of an instance in the tables that span applications. */
public final class InstanceCells {
    private InstanceCells() {}

    /** Returns application, id, status, address and remark. It names the namespace unless that is {@code current}. */
    public static PrintedText[] row(Located instance, Namespace current, String remark) {
        String place = instance.namespace().equals(current.name()) ? "" : " in " + instance.namespace();
        return new PrintedText[] {
            PrintedText.of(instance.app() + place),
            PrintedText.of(instance.id()),
            status(instance),
            PrintedText.of(instance.address()),
            PrintedText.of(remark)
        };
    }

    static PrintedText status(Located instance) {
        if (instance.skipped()) {
            return PrintedText.status(ListedInstance.SKIPPED);
        }
        return PrintedText.status(instance.status() + (instance.held() ? ", held" : ""));
    }
}
