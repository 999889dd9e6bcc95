package io.rollcall.server;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.rollcall.replication.lease.Lease;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The rules of the architecture. */
final class ArchitectureRules {
    private static final String ROOT = "io.rollcall";

    private ArchitectureRules() {}

    /** The package roots outside the JDK that each module may use, its own first. */
    private static final Map<String, List<String>> MAY_USE = Map.of(
            "client", List.of("io.rollcall.client", "com.fasterxml.jackson.core", "com.fasterxml.jackson.databind"),
            "replication",
                    List.of(
                            "io.rollcall.replication",
                            "io.rollcall.client",
                            "com.fasterxml.jackson.core",
                            "com.fasterxml.jackson.dataformat.smile"),
            "raft", List.of("io.rollcall.raft", "io.rollcall.client", "org.apache.ratis"));

    /** A module uses only the JDK, slf4j, JSpecify and the packages listed for it. */
    static ArchRule staysWithin(String module) {
        List<String> roots = MAY_USE.getOrDefault(module, List.of());
        DescribedPredicate<JavaClass> allowed = isBelow(roots)
                .or(isBelow(List.of("java", "javax.net.ssl", "javax.security.auth", "org.slf4j", "org.jspecify")));
        return noClasses()
                .that()
                .resideInAPackage(ROOT + "." + module + "..")
                .should()
                .dependOnClassesThat(not(allowed).and(not(primitive())))
                .as("module " + module + " uses only " + roots);
    }

    /** Matches the classes of these packages and of those below them. The patterns of ArchUnit are much slower. */
    private static DescribedPredicate<JavaClass> isBelow(List<String> roots) {
        return DescribedPredicate.describe("in " + roots, type -> roots.stream().anyMatch(root -> isIn(root, type)));
    }

    private static DescribedPredicate<JavaClass> primitive() {
        return DescribedPredicate.describe(
                "primitive", type -> type.getBaseComponentType().isPrimitive());
    }

    /** The server may use any library, and only the modules below it. */
    static final ArchRule NOTHING_BELOW_KNOWS_THE_SERVER = noClasses()
            .that()
            .resideInAnyPackage("io.rollcall.client..", "io.rollcall.replication..", "io.rollcall.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.rollcall.server..", "io.rollcall.benchmarks..");

    static final ArchRule REPLICATION_STARTS_NOTHING_AND_SPEAKS_NO_HTTP = noClasses()
            .that()
            .resideInAPackage("io.rollcall.replication..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "java.net..", "jakarta..", "org.glassfish..", "com.sun.net..", "java.nio.channels..")
                    .or(named(
                            "java.lang.Thread",
                            "java.util.Timer",
                            "java.util.concurrent.CompletableFuture",
                            "java.util.concurrent.Executor",
                            "java.util.concurrent.ExecutorService",
                            "java.util.concurrent.Executors",
                            "java.util.concurrent.ScheduledExecutorService",
                            "java.util.concurrent.ThreadPoolExecutor",
                            "java.util.concurrent.ForkJoinPool")))
            .as("replication speaks no HTTP and has no thread of its own");

    /** These classes are not part of the API that Ratis keeps from one release to the next. */
    static final ArchRule ONLY_THE_TRANSPORT_USES_THE_TRANSPORT_OF_RATIS = noClasses()
            .that()
            .resideOutsideOfPackage("io.rollcall.raft.transport..")
            .should()
            .dependOnClassesThat(isBelow(List.of("org.apache.ratis.thirdparty.io", "org.apache.ratis.server.leader"))
                    .or(named(
                            "org.apache.ratis.server.RaftServerRpc",
                            "org.apache.ratis.server.ServerFactory",
                            "org.apache.ratis.client.RaftClientRpc")))
            .as("only raft.transport uses the transport and appender classes of Ratis");

    private static DescribedPredicate<JavaClass> named(String... names) {
        Set<String> set = Set.of(names);
        return DescribedPredicate.describe("one of " + new TreeSet<>(set), type -> set.contains(type.getName()));
    }

    /** The packages below a root do not import each other in a cycle. */
    static ArchRule noCyclesIn(String root) {
        SliceAssignment firstStep = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                // The client's public types and their internal parts need each other, so they count as one package.
                return isIn(root, type)
                        ? SliceIdentifier.of(packageBelow(root, type).replace("internal", ""))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages of " + root;
            }
        };
        return slices().assignedFrom(firstStep).should().beFreeOfCycles().allowEmptyShould(true);
    }

    /** No package at or below the root has a cycle among itself and the packages directly below it. */
    static List<ArchRule> noCyclesAtAnyDepth(JavaPackage root) {
        return Stream.concat(Stream.of(root), root.getSubpackagesInTree().stream())
                .filter(parent -> !parent.getSubpackages().isEmpty())
                .map(parent -> noCyclesIn(parent.getName()))
                .toList();
    }

    /**
     * The groups of the server from top to bottom; the first is {@code Main}. A group imports only those below it, so a
     * running node needs nothing of the command line.
     */
    static final List<String> SERVER_GROUPS = List.of(
            "",
            "cli",
            "node",
            "protocol",
            "diagnosis",
            "remotes",
            "feature",
            "backup",
            "maintenance",
            "outages",
            "liveness",
            "api",
            "cluster",
            "registry",
            "platform");

    /** The features. Only their routes, which are in {@code protocol}, know the HTTP server. */
    static final List<String> FEATURES = List.of("diagnosis", "backup", "maintenance", "outages", "liveness");

    static ArchRule knowsNoHttpServer(String root, List<String> packages) {
        return noClasses()
                .that(isBelow(packages.stream().map(name -> root + "." + name).toList()))
                .should()
                .dependOnClassesThat(isBelow(List.of("jakarta", "org.glassfish")))
                .as(packages + " use neither Jakarta nor Grizzly");
    }

    /** The folders of the registry that a list passes, in that order. */
    static final List<String> LIST_FOLDERS = List.of("view", "holds", "compose", "read");

    /** None of these packages below a root imports a later one. */
    static ArchRule importsOnlyEarlier(String root, List<String> packages) {
        List<String> names = packages.stream().map(name -> root + "." + name).toList();
        return CompositeArchRule.of(IntStream.range(1, names.size())
                .mapToObj(later -> noClasses()
                        .that(isBelow(names.subList(0, later)))
                        .should()
                        .dependOnClassesThat(isBelow(List.of(names.get(later)))))
                .toList());
    }

    /** Protocols read lists from {@code RegistryReader}. */
    static ArchRule readsOnlyThroughTheReader(String protocols) {
        return noClasses()
                .that()
                .resideInAPackage(protocols + "..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        ViewPublisher.class,
                        RegistryView.class,
                        ApplicationIndex.class,
                        ApplicationView.class,
                        ComposedViews.class);
    }

    /** The copy of an ephemeral instance has a permanent lease too, so only {@code LiveInstance.kind} tells the mode. */
    static ArchRule asksNoLeaseForTheMode(String protocols) {
        return noClasses()
                .that()
                .resideInAPackage(protocols + "..")
                .should()
                .accessTargetWhere(call("Lease.isPermanent", Lease.class.getName(), "isPermanent"));
    }

    /** The packages directly below a root, with all that is below them, import none of the others. */
    static ArchRule independentPackagesIn(String root) {
        return slices().matching(root + ".(*)..").should().notDependOnEachOther();
    }

    /** The node knows each package below the root of the protocols by its feature alone. */
    static ArchRule usesOnlyFeatures(String user, String protocols) {
        return noClasses()
                .that()
                .resideInAPackage(user + "..")
                .should()
                .dependOnClassesThat(resideInAPackage(protocols + ".*..").and(not(assignableTo(Feature.class))));
    }

    /** @param packages all packages below the root, from top to bottom; the empty name is the root itself */
    static ArchRule importsOnlyBelow(String root, List<String> packages) {
        return classes()
                .that()
                .resideInAPackage(root + "..")
                .should(new ArchCondition<>("import only packages that stand after their own in " + packages) {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        int own = packages.indexOf(packageBelow(root, type));
                        if (own < 0) {
                            events.add(SimpleConditionEvent.violated(type, type.getName() + " is in none of them"));
                        }
                        type.getDirectDependenciesFromSelf().stream()
                                .filter(each -> isIn(root, each.getTargetClass()))
                                .filter(each -> packages.indexOf(packageBelow(root, each.getTargetClass())) < own)
                                .forEach(
                                        each -> events.add(SimpleConditionEvent.violated(type, each.getDescription())));
                    }
                });
    }

    private static boolean isIn(String root, JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(root) && (name.length() == root.length() || name.charAt(root.length()) == '.');
    }

    /** Returns the first part of the class's package below the root. */
    private static String packageBelow(String root, JavaClass type) {
        return (type.getPackageName() + ".").substring(root.length() + 1).split("\\.", 2)[0];
    }

    /** The only classes that may use real clocks and create threads. */
    private static final Set<String> COMPOSITION = Set.of(
            "io.rollcall.client.loop.ThreadLoop",
            "io.rollcall.client.internal.http.RealEnvironment",
            "io.rollcall.raft.transport.link.LinkThreads",
            // Deadlines of connections, which Grizzly keeps by the same clock.
            "io.rollcall.server.platform.http.wire.RequestDeadline",
            "io.rollcall.server.platform.http.HttpServer",
            "io.rollcall.server.platform.SystemEnvironment",
            "io.rollcall.server.platform.logging.Logging",
            "io.rollcall.server.platform.logging.StandardStreams",
            "io.rollcall.server.cli.serve.NodeProcess",
            "io.rollcall.server.cli.setup.AccessCommand",
            "io.rollcall.server.cli.demo.DemoCommand",
            "io.rollcall.server.cli.doctor.DoctorCommand",
            "io.rollcall.server.cli.setup.InitCommand",
            "io.rollcall.server.cli.login.LoginCommand",
            "io.rollcall.server.Main");

    /** Creates the threads of the workers. */
    static final String WORKERS = "io.rollcall.server.platform.http.workers.Workers";

    private static final DescribedPredicate<JavaAccess<?>> MAKES_A_THREAD =
            call("making a thread", "java.lang.Thread", "<init>");

    private static final DescribedPredicate<JavaAccess<?>> AMBIENT = call(
                    "the system's clock", "java.lang.System", "currentTimeMillis|nanoTime")
            .or(callWithoutArguments("java.time.*", "now"))
            .or(call("the system's clock", "java.time.Clock", "system.*"))
            .or(call("the system's clock", "java.time.InstantSource", "system"))
            .or(callWithoutArguments("java.util.Random|java.util.SplittableRandom", "<init>"))
            .or(call("unseeded chance", "java.security.SecureRandom", "<init>"))
            .or(call("unseeded chance", "java.util.concurrent.ThreadLocalRandom", "current"))
            .or(call("unseeded chance", "java.lang.Math", "random"))
            .or(call("unseeded chance", "java.util.UUID", "randomUUID"))
            .or(callWithout("java.util.Random", "java.util.Collections", "shuffle"))
            .or(call("waiting", "java.lang.Thread", "sleep"))
            .or(call("waiting", "java.util.concurrent.TimeUnit", "sleep"))
            .or(call("a thread pool", "java.util.concurrent.Executors", ".*"))
            .or(call("a timer's thread", "java.util.Timer", "<init>"))
            .or(call("the common pool", "java.util.concurrent.CompletableFuture", "orTimeout|completeOnTimeout"))
            .or(callWithout(
                    "java.util.concurrent.Executor",
                    "java.util.concurrent.CompletableFuture",
                    ".*Async|delayedExecutor"))
            .or(MAKES_A_THREAD);

    static final ArchRule TIME_CHANCE_AND_THREADS_COME_IN_AT_ONE_PLACE = noClasses()
            .that(DescribedPredicate.describe(
                    "are not " + new TreeSet<>(COMPOSITION),
                    type -> !COMPOSITION.contains(outermost(type))
                            && !outermost(type).equals(WORKERS)))
            .should()
            .accessTargetWhere(AMBIENT)
            .as("no class but those of the composition reads a clock, rolls dice or starts a thread");

    /** Allows a class to create threads, and no other forbidden call. */
    static ArchRule makesThreadsAndNothingElse(String name) {
        return noClasses()
                .that(DescribedPredicate.describe(
                        "are " + name, type -> outermost(type).equals(name)))
                .should()
                .accessTargetWhere(AMBIENT.and(not(MAKES_A_THREAD)));
    }

    private static String outermost(JavaClass type) {
        String name = type.getName();
        int inner = name.indexOf('$');
        return inner < 0 ? name : name.substring(0, inner);
    }

    private static DescribedPredicate<JavaAccess<?>> call(String what, String owner, String method) {
        return call(what, owner, method, parameters -> true);
    }

    private static DescribedPredicate<JavaAccess<?>> callWithoutArguments(String owner, String method) {
        return call(owner + "." + method + "()", owner, method, List::isEmpty);
    }

    private static DescribedPredicate<JavaAccess<?>> callWithout(String parameter, String owner, String method) {
        return call(
                owner + "." + method + " without a " + parameter,
                owner,
                method,
                parameters ->
                        parameters.stream().noneMatch(type -> type.getName().equals(parameter)));
    }

    /** A call, or a reference as in {@code System::nanoTime}. */
    private static DescribedPredicate<JavaAccess<?>> call(
            String what, String owner, String method, Predicate<List<JavaClass>> parameters) {
        Predicate<String> isOwner = Pattern.compile(owner).asMatchPredicate();
        Predicate<String> isMethod = Pattern.compile(method).asMatchPredicate();
        return DescribedPredicate.describe(
                what,
                access -> access.getTarget() instanceof CodeUnitAccessTarget called
                        && isMethod.test(called.getName())
                        && isOwner.test(called.getOwner().getName())
                        && parameters.test(called.getRawParameterTypes()));
    }

    static final ArchRule NAMES_SAY_WHAT_A_CLASS_IS = noClasses()
            .should()
            .haveNameMatching(".*[.$](\\w*(Utils?|Helpers?|Managers?|Impl|Holder)|(Abstract|Base)[A-Z]\\w*)(\\$.*)?")
            .as("no class is a util, a helper, a manager, an impl, a holder, abstract or a base by name");

    static final ArchRule EVERY_PACKAGE_IS_NULL_MARKED = classes()
            .should(new ArchCondition<>("be in a package whose package-info is NullMarked") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                    boolean marked = type.getPackage()
                            .tryGetAnnotationOfType(NullMarked.class)
                            .isPresent();
                    events.add(new SimpleConditionEvent(
                            type, marked, type.getName() + " is in a package that is not NullMarked"));
                }
            });

    static final ArchRule RESOURCES_HAVE_ONLY_FINAL_FIELDS = fields().that()
            .areDeclaredInClassesThat(annotatedAsResource())
            .should()
            .beFinal()
            .as("resources have only final fields");

    private static DescribedPredicate<JavaClass> annotatedAsResource() {
        return DescribedPredicate.describe(
                "resources",
                type -> type.isAnnotatedWith("jakarta.ws.rs.Path")
                        || type.getName().endsWith("Resource"));
    }
}
