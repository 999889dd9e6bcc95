package io.rollcall.raft;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that only the packages that need the engine use it, and that the types for the server do not show it. */
class ArchitectureTest {
    static {
        // The rules need only the names of the libraries' classes, and reading these takes most of the time.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    }

    private static final DescribedPredicate<JavaClass> OF_THE_ENGINE = describe(
            "of the engine", type -> type.getBaseComponentType().getName().startsWith("org.apache.ratis."));

    private static final Pattern BEHIND_THE_FACADE =
            Pattern.compile(".*/rollcall/raft/(disk|engine|group|transport|write)/.*");

    private static final JavaClasses MODULE = new ClassFileImporter()
            .withImportOption(location -> !location.contains("test-classes"))
            .withImportOption(location -> !location.matches(BEHIND_THE_FACADE))
            .importPackages("io.rollcall.raft");

    private static final ArchRule ENTRIES_KNOW_NO_ENGINE = noClasses()
            .that()
            .resideInAnyPackage("io.rollcall.raft.entry", "io.rollcall.raft.log")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.ratis..");

    private static final ArchRule NO_ENGINE_IS_TO_BE_SEEN = noMethods()
            .that(describe("are visible", ArchitectureTest::isToBeSeen))
            .and()
            .areDeclaredInClassesThat()
            .resideInAnyPackage(
                    "io.rollcall.raft", "io.rollcall.raft.model", "io.rollcall.raft.entry", "io.rollcall.raft.recovery")
            .and()
            .areNotDeclaredIn(NoMetrics.class)
            .should()
            .haveRawReturnType(OF_THE_ENGINE)
            .orShould()
            .haveRawParameterTypes(anyElementThat(OF_THE_ENGINE));

    private static boolean isToBeSeen(JavaMethod method) {
        for (JavaClass around = method.getOwner();
                around != null;
                around = around.getEnclosingClass().orElse(null)) {
            if (!around.getModifiers().contains(JavaModifier.PUBLIC)) {
                return false;
            }
        }
        return method.getModifiers().contains(JavaModifier.PUBLIC)
                || method.getModifiers().contains(JavaModifier.PROTECTED);
    }

    @Test
    void the_entries_and_the_check_of_the_log_know_no_engine() {
        ENTRIES_KNOW_NO_ENGINE.check(MODULE);
    }

    @Test
    void nothing_public_shows_the_engine() {
        NO_ENGINE_IS_TO_BE_SEEN.check(MODULE);
        assertThat(NO_ENGINE_IS_TO_BE_SEEN
                        .evaluate(new ClassFileImporter().importClasses(PlantedLeak.class))
                        .hasViolation())
                .isTrue();
    }
}
