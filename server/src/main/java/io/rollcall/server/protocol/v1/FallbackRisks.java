package io.rollcall.server.protocol.v1;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what is probably wrong in the fallbacks of a node. It reads each instance of the namespaces that borrow or lend. */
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

    /**
     * The stored names of the applications that have a persistent entry and can fail over, or that can borrow one. A
     * joined source is meant to be used, so only the other fallbacks count for the latter.
     */
    List<String> persistent() {
        if (fallbacks.exceptsPersistent()) {
            return List.of();
        }
        Map<Namespace, List<String>> withEntries = new HashMap<>();
        return borrowers()
                .flatMap(borrower -> Stream.concat(Stream.of(borrower), fallbacks.of(borrower).stream())
                        .filter(source -> !fallbacks.joined(borrower).contains(source))
                        .flatMap(source -> withEntries.computeIfAbsent(source, this::withEntries).stream())
                        .filter(application -> !fallbacks.excepts(borrower, application))
                        .map(application -> StoredName.of(borrower, application).text()))
                .distinct()
                .limit(MAX_APPLICATIONS)
                .toList();
    }

    private List<String> withEntries(Namespace source) {
        return reader.own().applications(source).stream()
                .filter(application -> reader.own().instances(StoredName.of(source, application)).stream()
                        .anyMatch(instance -> instance.kind().isPersistent()))
                .toList();
    }

    private Stream<Namespace> borrowers() {
        return Stream.concat(reader.own().namespaces().keySet().stream(), fallbacks.namedBorrowers())
                .distinct()
                .filter(namespace -> !fallbacks.of(namespace).isEmpty())
                .filter(mayRead);
    }
}
