package io.rollcall.server.registry.health;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.discovery.ScriptedDns;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/** Health checks under test control: time, targets, ready nodes and stored health statuses. */
final class CheckRig {
    final ManualLoop loop = new ManualLoop();
    final ScriptedDialer dialer = new ScriptedDialer(loop);
    final ScriptedDns dns = new ScriptedDns();
    final SharedHealth notes = new SharedHealth();
    final Set<String> ready = new TreeSet<>(Set.of("a"));
    Executor lookUps = loop::execute;

    /** Creates the health checks of one node. */
    CheckScheduler node(String name, CheckSettings settings) {
        return new CheckScheduler(
                loop,
                new SplittableRandom(name.hashCode()),
                dialer.of(name),
                new HostLookup(dns, lookUp -> lookUps.execute(lookUp)),
                settings,
                name,
                () -> ready,
                notes);
    }

    CheckScheduler node(String name, String rules) {
        return node(name, settings(rules, 64));
    }

    static CheckSettings settings(String rules, int parallel) {
        return new CheckSettings(true, CheckRules.parse(rules), AllowList.parse("registrar"), parallel);
    }

    void pass(Duration time) {
        loop.advance(time);
    }

    void passSeconds(int seconds) {
        loop.advance(Duration.ofSeconds(seconds));
    }

    /** Creates and starts the health checks of node a. */
    CheckScheduler start(String rules) {
        CheckScheduler checks = node("a", rules);
        checks.start();
        return checks;
    }

    /** Creates and starts the health checks of node a, with entry 1. */
    CheckScheduler startWithEntry(String rules) {
        CheckScheduler checks = start(rules);
        put(checks, entry(1));
        return checks;
    }

    /** Adds or updates an entry as the log of persistent entries does. */
    static void put(CheckScheduler checks, Instance instance) {
        checks.entryIs(instance.key(), EurekaJson.statement(instance), () -> instance);
    }

    /** Adds entries with these numbers, without the last one. */
    static void putAll(CheckScheduler checks, int from, int end) {
        for (int i = from; i < end; i++) {
            put(checks, entry(i));
        }
    }

    /** An entry with an address of its own, registered from that address. */
    static Instance entry(int number, String... metadata) {
        String address = "10." + number / 65_536 + "." + number / 256 % 256 + "." + number % 256;
        Instance instance = Instance.of("DB", "db-" + number, "db.example", address, new Port(5_432, true))
                .withMetadata(Map.of("rollcall.registered-from", address));
        for (int i = 0; i < metadata.length; i += 2) {
            instance = instance.withMoreMetadata(Map.of(metadata[i], metadata[i + 1]));
        }
        return instance;
    }

    static InstanceKey key(int number) {
        return entry(number).key();
    }
}
