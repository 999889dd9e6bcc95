package io.rollcall.client;

import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.Instances;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates instances and answers of servers. */
public final class ClientFixtures {
    private ClientFixtures() {}

    public static RegisteredInstance added(Instance instance) {
        return Instances.registered(instance);
    }

    public static RegisteredInstance deleted(Instance instance) {
        return new RegisteredInstance(
                instance, new Registration(InstanceStatus.UNKNOWN, 0, 0, 0, 0, 0, ActionType.DELETED, false));
    }

    /** A full list with its correct hash. */
    public static Applications full(Instance... instances) {
        return answer(
                hash(instances),
                Arrays.stream(instances).map(ClientFixtures::added).toArray(RegisteredInstance[]::new));
    }

    /** A delta from a server whose registry has this hash. */
    public static Applications answer(String hash, RegisteredInstance... changes) {
        Map<String, List<RegisteredInstance>> byApp = new LinkedHashMap<>();
        for (RegisteredInstance change : changes) {
            byApp.computeIfAbsent(change.key().app(), app -> new ArrayList<>()).add(change);
        }
        return new Applications(
                "1",
                hash,
                byApp.entrySet().stream()
                        .map(entry -> new Application(entry.getKey(), entry.getValue()))
                        .toList());
    }

    public static String hash(Instance... instances) {
        return StatusCounts.of(Arrays.stream(instances).map(Instance::status)).appsHashCode();
    }

    /** The body of a server's answer. */
    public static byte[] json(Applications applications) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            EurekaJson.writeApplications(json -> {}, applications, bytes);
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return bytes.toByteArray();
    }

    /** A complete snapshot of a watch. */
    static WatchSignal snapshot(String token, Instance... instances) {
        return new WatchSignal.Snapshot(
                Arrays.stream(instances).map(ClientFixtures::added).toList(), true, token);
    }

    static WatchSignal shown(@Nullable String token, Instance... instances) {
        return new WatchSignal.Changes(
                Arrays.stream(instances)
                        .<InstanceUpdate>map(one -> new InstanceUpdate.Shown(added(one)))
                        .toList(),
                true,
                token);
    }

    static WatchSignal gone(@Nullable String token, Instance... instances) {
        return new WatchSignal.Changes(
                Arrays.stream(instances)
                        .<InstanceUpdate>map(one -> new InstanceUpdate.Gone(one.key()))
                        .toList(),
                true,
                token);
    }

    /** The directory of a client that looks up only instances that are UP. */
    public static Directory directory(Applications applications) {
        return Directory.of(applications.instances(), new InstanceIndex.Selection(true, ""));
    }
}
