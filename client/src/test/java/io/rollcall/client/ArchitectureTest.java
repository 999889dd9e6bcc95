package io.rollcall.client;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.planted.model.KnowsItsFormat;
import io.rollcall.client.planted.model.KnowsItsWire;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Rules for the client alone. The server's tests check dependencies, clocks and threads for all modules. */
class ArchitectureTest {
    static {
        // The rules need only the names of the libraries' classes, and reading these takes most of the time.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    }

    private static final JavaClasses MODULE = new ClassFileImporter()
            .withImportOption(location -> !location.contains("test-classes"))
            .importPackages("io.rollcall.client");

    /** Unlike the other modules, the client creates no generator from a seed either, and no pool. */
    private static final ArchRule NO_GENERATORS_OR_POOLS = noClasses()
            .that()
            .doNotBelongToAnyOf(ThreadLoop.class, RealEnvironment.class)
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe(
                            "a generator or pool is created",
                            access -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "java[.]util[.][\\w.]*(Random|RandomGenerator|PoolExecutor|ForkJoinPool)[.](<init>|getDefault|commonPool)[(].*")));

    /** The model depends on no other package of Rollcall and on no serialization format. */
    private static ArchRule modelStandsAlone(String model) {
        DescribedPredicate<JavaClass> others =
                resideInAPackage("io.rollcall..").and(DescribedPredicate.not(resideInAPackage(model)));
        return noClasses()
                .that()
                .resideInAPackage(model)
                .should()
                .dependOnClassesThat(others.or(resideInAPackage("com.fasterxml.jackson..")));
    }

    private static void assertRejects(ArchRule rule, Class<?> planted) {
        JavaClasses classes = new ClassFileImporter().importClasses(planted);
        assertThatThrownBy(() -> rule.check(classes))
                .as("%s must be rejected", planted.getSimpleName())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(planted.getSimpleName());
    }

    @Test
    void the_rules_run_on_the_whole_module_without_its_tests() {
        assertThat(MODULE.contain(RegistryClient.class)).isTrue();
        assertThat(MODULE.contain(ArchitectureTest.class)).isFalse();
        assertThat(MODULE.size()).isGreaterThan(50);
    }

    @Test
    void the_model_depends_on_no_other_package_and_no_format() {
        modelStandsAlone("io.rollcall.client.model..").check(MODULE);
        ArchRule planted = modelStandsAlone("io.rollcall.client.planted.model..");
        assertRejects(planted, KnowsItsFormat.class);
        assertRejects(planted, KnowsItsWire.class);
    }

    @Test
    void random_numbers_and_threads_are_injected() {
        NO_GENERATORS_OR_POOLS.check(MODULE);
        assertRejects(NO_GENERATORS_OR_POOLS, OwnGenerator.class);
    }

    private record OwnGenerator(Random random) {
        OwnGenerator() {
            this(new Random(1));
        }
    }
}
