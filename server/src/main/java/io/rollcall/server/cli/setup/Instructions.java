package io.rollcall.server.cli.setup;

import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What remains to be done after {@code init}, as text for a terminal. The commands work in any folder.
 *
 * @param folder the one that {@link Setup#create} has written
 */
public record Instructions(Path folder, Launcher launcher) {
    private static final String CREDENTIALS = Setup.Secrets.ADMIN_NAME + ".credentials";

    public List<String> afterSetup(SetupPlan plan, Setup.Secrets secrets) {
        List<String> lines = new ArrayList<>();
        lines.add("Only new certificates need " + folder.resolve(Authorities.FOLDER)
                + ": keep it where no node and no client can read it.");
        lines.add("");
        lines.addAll(start(plan, plan.nodes()));
        lines.add("");
        lines.add("The web UI asks for a name and a password:");
        lines.add("  " + plan.nodes().get(0).url() + "/   " + Setup.Secrets.ADMIN_NAME + "   " + secrets.admin());
        lines.add("");
        lines.add("An unchanged Spring application needs "
                + folder.resolve(Setup.CLIENTS).resolve(Setup.TRUST_STORE) + " and these lines:");
        lines.add("");
        String login = "https://" + Setup.Secrets.CLIENTS_NAME + ":" + secrets.clients() + "@";
        String servers = plan.each(node -> node.url().replace("https://", login) + "/eureka/");
        lines.add("eureka.client.service-url.defaultZone=" + servers);
        lines.add("eureka.client.tls.enabled=true");
        lines.add("eureka.client.tls.trust-store=file:" + Setup.TRUST_STORE);
        lines.add("eureka.client.tls.trust-store-password=" + Keytool.PASSWORD);
        // Hoxton does not start without a key store, but accepts one without a key.
        lines.add("eureka.client.tls.key-store=file:" + Setup.TRUST_STORE);
        lines.add("eureka.client.tls.key-store-password=" + Keytool.PASSWORD);
        lines.add("");
        lines.add("Before Spring Cloud Hoxton.SR12, or if Hoxton finds its config server in the registry,"
                + " also add the CA to the application's Java:");
        // The keytool of Java 8 has no option -cacerts, and a JDK 8 has that file in another folder than a JRE.
        lines.add("  \"$JAVA_HOME/bin/keytool\" -importcert -noprompt -alias rollcall -file "
                + path(Setup.CLIENTS + "/" + NodeConfig.TRUSTED)
                + " -storepass changeit -keystore \"$(find \"${JAVA_HOME:?}/\" -name cacerts)\"");
        lines.add("");
        lines.add("An application with Rollcall's starter needs "
                + folder.resolve(Setup.CLIENTS).resolve(NodeConfig.TRUSTED) + " and these lines instead:");
        lines.add("");
        lines.add("spring.cloud.rollcall.servers=" + servers);
        lines.add("spring.cloud.rollcall.trusted-file=" + NodeConfig.TRUSTED);
        lines.add("");
        lines.add("No file contains these two passwords. If one is lost, the command access add makes another.");
        lines.add("");
        lines.add("For commands, store the password in a file, and set three variables:");
        lines.add("  (umask 077 && echo " + Setup.Secrets.ADMIN_NAME + ":" + secrets.admin() + " > " + path(CREDENTIALS)
                + ")");
        lines.addAll(variables(plan));
        lines.add("  " + launcher.words() + " status");
        return lines;
    }

    public List<String> afterAddition(Addition addition) {
        List<String> lines =
                new ArrayList<>(addition.formsCluster() ? prepareSingleNode(addition) : prepareCluster(addition));
        lines.add("");
        List<String> start = start(addition.all(), addition.added());
        lines.add("3. " + start.get(0));
        lines.addAll(start.subList(1, start.size()));
        lines.add("");
        lines.add(
                "4. Add each new node to the Raft group. " + CREDENTIALS + " has the line NAME:PASSWORD of an admin:");
        lines.addAll(variables(addition.before()));
        for (PlannedNode node : addition.added()) {
            lines.add("  " + launcher.words() + " raft add " + Launcher.quoted(node.raftMember()));
        }
        if (addition.formsCluster()) {
            lines.add("   If " + addition.first().name()
                    + " has never stored a persistent entry, the nodes are members already.");
            lines.add("");
            lines.add(
                    "5. Give the clients the URLs of all nodes. Their passwords and trusted certificates stay valid.");
        }
        return lines;
    }

    private List<String> prepareSingleNode(Addition addition) {
        String name = addition.first().name();
        List<String> lines = new ArrayList<>();
        lines.add(addition.source()
                .map(source -> "1. The new nodes have a copy of " + source.resolve(NodeConfig.ACCESS)
                        + ". If the running node has a newer file, replace the copies.")
                .orElse("1. Copy the file " + NodeConfig.ACCESS + " from the running node into each new directory in "
                        + folder + "."));
        lines.addAll(aboutSettings(addition));
        lines.add("");
        lines.add("2. Copy the files in " + folder.resolve(addition.supplement()) + " to the directory with the "
                + NodeConfig.FILE + " of " + name + ".");
        lines.add("   Set these keys in that file, and restart the node with its present data directory:");
        lines.add("");
        lines.addAll(NodeConfig.clusterLines(addition.first(), addition.all(), addition.raftMembers()));
        return lines;
    }

    private List<String> prepareCluster(Addition addition) {
        List<String> lines = new ArrayList<>();
        String shared = String.join(" and ", addition.shared());
        lines.add(addition.source()
                .map(source -> "1. The files " + shared + " are copies of those in " + source
                        + ". If the running nodes have newer ones, replace them.")
                .orElse("1. Copy the files " + shared + " from a running node into each new directory in " + folder
                        + "."));
        lines.addAll(aboutSettings(addition));
        lines.add("");
        lines.add("2. At each of " + addition.before().each(PlannedNode::name) + ", replace these two lines of "
                + NodeConfig.FILE + " and restart the node.");
        lines.add("   Continue with the next node when this one is ready:");
        lines.add("");
        lines.add(Keys.PEERS.name() + ": " + addition.all().each(PlannedNode::url));
        lines.add(Keys.RAFT_MEMBERS.name() + ": " + addition.raftMembers());
        return lines;
    }

    private static List<String> aboutSettings(Addition addition) {
        CopiedSettings copied = addition.settings().orElse(null);
        if (copied == null) {
            return List.of("   No existing node has a readable " + NodeConfig.FILE + " in " + addition.folder()
                    + ". If you have added settings, such as issuers, add them at the new nodes too.");
        }
        List<String> lines = new ArrayList<>();
        lines.add("   The new nodes have the settings of " + copied.source()
                + ". If the running node has others, add them too.");
        if (!copied.leftOut().isEmpty()) {
            lines.add("   These settings belong to one machine, so choose them for each new node: "
                    + String.join(", ", copied.leftOut()));
        }
        if (!copied.missingFiles().isEmpty()) {
            lines.add("   The settings also need these files at each new node: "
                    + String.join(", ", copied.missingFiles()));
        }
        return Collections.unmodifiableList(lines);
    }

    private List<String> start(SetupPlan plan, List<PlannedNode> nodes) {
        String serve = launcher.words() + " --config " + NodeConfig.FILE;
        if (plan.isCluster() && !plan.nodes().get(0).isLoopback()) {
            List<String> folders = nodes.stream()
                    .map(node -> folder.resolve(node.name()).toString())
                    .toList();
            return List.of(
                    "Install Rollcall at each machine as it is here, copy the node's directory ("
                            + String.join(", ", folders) + ") to it, and start the node in that directory:",
                    "  " + serve);
        }
        List<String> lines = new ArrayList<>(List.of(nodes.size() > 1 ? "Start the nodes:" : "Start the node:"));
        for (PlannedNode node : nodes) {
            String command = "cd " + path(node.name()) + " && " + serve;
            lines.add(plan.isCluster() ? "  (" + command + ") &" : "  " + command);
        }
        return Collections.unmodifiableList(lines);
    }

    private List<String> variables(SetupPlan plan) {
        return List.of(
                export(CommandVariable.AT, Launcher.quoted(plan.each(PlannedNode::url))),
                export(CommandVariable.TRUSTED_FILE, path(Setup.CLIENTS + "/" + NodeConfig.TRUSTED)),
                export(CommandVariable.CREDENTIALS_FILE, path(CREDENTIALS)));
    }

    private static String export(CommandVariable variable, String value) {
        return "  export " + variable.variable() + "=" + value;
    }

    private String path(String file) {
        return Launcher.absolute(folder.resolve(file));
    }
}
