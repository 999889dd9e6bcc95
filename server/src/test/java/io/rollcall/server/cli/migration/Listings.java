package io.rollcall.server.cli.migration;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EurekaJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Registry contents for tests: recorded and generated ones. */
final class Listings {
    /** The current time in these tests, in milliseconds. */
    static final long NOW = 1_800_000_000_000L;

    private Listings() {}

    /** An instance that is UP and has just renewed its lease. */
    static RegisteredInstance up(String app, String id) {
        return shown(Instance.of(app, id, id + ".example", "192.0.2.7", new Port(8_080, true))
                .withLastDirtyTimestamp(NOW - 60_000));
    }

    static RegisteredInstance shown(Instance instance) {
        return shown(instance, InstanceStatus.UNKNOWN);
    }

    static RegisteredInstance shown(Instance instance, InstanceStatus override) {
        return new RegisteredInstance(
                instance, new Registration(override, NOW - 50_000, NOW - 1_000, 0, 0, NOW, ActionType.ADDED, false));
    }

    static String json(RegisteredInstance... instances) {
        Map<String, List<RegisteredInstance>> byApp = new LinkedHashMap<>();
        for (RegisteredInstance instance : instances) {
            byApp.computeIfAbsent(instance.key().app(), app -> new ArrayList<>())
                    .add(instance);
        }
        List<Application> applications = new ArrayList<>();
        byApp.forEach((app, listed) -> applications.add(new Application(app, listed)));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            EurekaJson.writeApplications(json -> {}, new Applications("1", "", applications), bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    static Listing snapshot(RegisteredInstance... instances) {
        return snapshot(json(instances));
    }

    static Listing snapshot(String json) {
        List<io.rollcall.client.wire.UnusableInstance> unusable = new ArrayList<>();
        Applications applications = EurekaJson.readApplications(
                new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), unusable::add);
        return new Listing(URI.create("http://test.example/eureka/"), applications.applications(), unusable);
    }

    /** The recorded answer of a real Spring Cloud Eureka server to {@code apps}. */
    static String recorded() {
        try (InputStream in = Listings.class.getResourceAsStream("/fixtures/eureka/apps-json-200/response.http")) {
            String response = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return response.substring(response.indexOf('{'), response.lastIndexOf('}') + 1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
