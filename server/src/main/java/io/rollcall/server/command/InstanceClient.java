package io.rollcall.server.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.server.console.CommandFailedException;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Requests about the instance that the arguments {@code APP ID} name. */
record InstanceClient(NodeClient node, InstanceKey key) {
    static CommandSpec addOptions(CommandSpec spec) {
        return NodeClient.addOptions(spec)
                .addPositional(Options.argument(0, "APP", "Name of the application, in any letter case."))
                .addPositional(Options.argument(1, "ID", "Id of the instance, as rollcall ls APP shows it."));
    }

    /** @param within timeout for an answer of one node */
    static InstanceClient of(ParseResult parsed, Duration within) {
        InstanceKey key = key(parsed.matchedPositionalValue(0, ""), parsed.matchedPositionalValue(1, ""));
        return new InstanceClient(NodeClient.of(parsed, within), key);
    }

    /** Checks the names, because a wrong one would change the path of a request. */
    static InstanceKey key(String app, String id) {
        try {
            return new InstanceKey(app, id).requireAddressable();
        } catch (InvalidInstanceException wrong) {
            throw new CommandFailedException("no instance can have this name: " + wrong.getMessage());
        }
    }

    boolean isKnown() {
        return node.find("GET", path()).isPresent();
    }

    String path() {
        return "instances/" + NodeClient.path(key.app(), key.id());
    }

    /** Returns the name of an application in upper case, after the same check. */
    static String app(String name) {
        return key(name, "any").app();
    }

    /**
     * Sends a request about the instance.
     *
     * @param more what follows the instance in the path; may be empty
     * @throws CommandFailedException if it is refused, or the instance is not known
     */
    JsonNode ask(String method, String more) {
        return node.find(method, path() + more).orElseThrow(() -> new KnownNames(node).unknownInstance(key));
    }

    /** Removes the override at once. Without a status, the instance would be unknown until it registers again. */
    void clearOverride(String status) {
        node.askEureka(
                "DELETE", "apps/" + NodeClient.path(key.app(), key.id()) + "/status?value=" + NodeClient.path(status));
    }

    /** The name of the instance in messages. */
    String name() {
        return PrintedText.printable(key.app() + " " + key.id());
    }
}
