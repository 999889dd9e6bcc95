package io.rollcall.server.cli.migration;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.ConsistencyRules;
import io.rollcall.server.registry.compose.Origin;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * The content of a registry.
 *
 * @param base the URL at which it answered, with a final slash and without credentials
 * @param borrowed what it lists from its fallbacks; not part of {@code applications}
 */
public record Listing(
        URI base, List<Application> applications, List<UnusableInstance> unusable, List<Instance> borrowed) {
    Listing(URI base, List<Application> applications, List<UnusableInstance> unusable) {
        this(base, applications, unusable, List.of());
    }

    public List<RegisteredInstance> instances() {
        return applications.stream()
                .flatMap(application -> application.instances().stream())
                .toList();
    }

    /** Letter case does not matter. */
    boolean has(String name) {
        return applications.stream().map(Application::name).anyMatch(name::equalsIgnoreCase);
    }

    Listing without(List<String> names) {
        List<Application> kept = applications.stream()
                .filter(application -> names.stream().noneMatch(application.name()::equalsIgnoreCase))
                .toList();
        return new Listing(base, kept, unusable, borrowed);
    }

    public Stream<RegisteredInstance> sharedPods() {
        return borrowed.stream().filter(Origin::isOriginal).map(pod -> new RegisteredInstance(pod, Registration.NONE));
    }

    boolean isOfNacos() {
        return ServerReader.Source.isNacos(base);
    }

    public static boolean isPersistent(RegisteredInstance listed) {
        return "false".equals(listed.instance().metadata().get(ConsistencyRules.MARK));
    }

    String size() {
        return Words.counted(instances().size(), "instance") + " of "
                + Words.counted(applications.size(), "application");
    }
}
