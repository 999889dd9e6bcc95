package io.rollcall.server.diagnosis.findings;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what is probably wrong in the fallbacks of a node. */
public record FallbackRisks(Fallbacks fallbacks, RegistryReader reader, Predicate<Namespace> mayRead) {
    /** The fallbacks that are neither a remote nor a namespace with instances. */
    public List<String> unknown() {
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

    private Stream<Namespace> borrowers() {
        return Stream.concat(reader.own().namespaces().keySet().stream(), fallbacks.namedBorrowers())
                .distinct()
                .filter(namespace -> !fallbacks.of(namespace).isEmpty())
                .filter(mayRead);
    }
}
