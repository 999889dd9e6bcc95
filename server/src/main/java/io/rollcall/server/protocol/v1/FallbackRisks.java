package io.rollcall.server.protocol.v1;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what is probably wrong in the fallbacks of a node. It reads each instance of the namespaces that borrow. */
record FallbackRisks(Fallbacks fallbacks, RegistryReader reader, Predicate<Namespace> mayRead) {
    private static final int MAX_APPLICATIONS = 100;

    /** The fallbacks that are neither a remote nor a namespace with instances. */
    List<String> unknown() {
        return fallbacks.lenders().stream()
                .filter(lender -> !lender.isPublic()
                        && !reader.isRemote(lender)
                        && !reader.own().exists(lender))
                .filter(lender -> mayRead.test(lender)
                        || borrowers()
                                .anyMatch(borrower -> fallbacks.of(borrower).contains(lender)))
                .map(Namespace::name)
                .toList();
    }

    /** The stored names of the applications that have a persistent entry, and can fail over. */
    List<String> persistent() {
        return borrowers()
                .flatMap(borrower -> reader.own().applications(borrower).stream()
                        .filter(application -> !fallbacks.excepts(borrower, application))
                        .map(application -> StoredName.of(borrower, application)))
                .filter(application -> reader.own().instances(application).stream()
                        .anyMatch(instance -> instance.kind() == InstanceKind.PERSISTENT))
                .map(StoredName::text)
                .limit(MAX_APPLICATIONS)
                .toList();
    }

    private Stream<Namespace> borrowers() {
        return reader.own().namespaces().keySet().stream()
                .filter(namespace -> !fallbacks.of(namespace).isEmpty())
                .filter(mayRead);
    }
}
