package io.rollcall.client.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each exported type is a promise, so a new one must be added here on purpose. */
class ExportedTypesTest {
    private static final String PROMISED = """
            Backoff BalancedHttpClient Builder ClientCounts ClientSettings Directory Drained Freshness Source
            RegistrationRefusedException RegistryChange RegistryClient RegistryException RegistryUnavailableException
            ServerAddress Subscription
            ActionType DataCenter Kind Destination Instance InstanceKey InstanceStatus InvalidInstanceException Labels
            LeaseTerms Links Port RegisteredInstance Registration Vips""";

    @Test
    void the_module_exports_only_the_promised_types() throws IOException {
        List<String> exported = Pattern.compile("exports ([\\w.]+);")
                .matcher(Files.readString(Path.of("src/main/java/module-info.java")))
                .results()
                .map(match -> match.group(1))
                .toList();

        assertThat(new ClassFileImporter().importPath("target/classes"))
                .filteredOn(type -> exported.contains(type.getPackageName()))
                .filteredOn(ExportedTypesTest::isPublic)
                .extracting(JavaClass::getSimpleName)
                .containsExactlyInAnyOrder(PROMISED.split("\\s"));
    }

    private static boolean isPublic(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(ExportedTypesTest::isPublic).orElse(true);
    }
}
