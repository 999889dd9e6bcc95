package io.rollcall.replication.mutants;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

/** The mutants seldom run. This test fails at once if a change of the sources breaks one of their patches. */
class PlantedFaultsTest {
    @Test
    void every_patch_fits_the_sources() {
        for (Mutant mutant : PlantedFaults.all()) {
            assertThatCode(() -> mutant.sources(Laboratory.SOURCES))
                    .as(mutant.name())
                    .doesNotThrowAnyException();
            assertThatCode(() -> mutant.withoutTheFault().sources(Laboratory.SOURCES))
                    .as("%s, what hides it", mutant.name())
                    .doesNotThrowAnyException();
        }
    }
}
