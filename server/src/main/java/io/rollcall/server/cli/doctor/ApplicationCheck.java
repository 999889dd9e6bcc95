package io.rollcall.server.cli.doctor;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.outages.VerdictKind;
import io.rollcall.server.platform.logging.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reports unhealthy applications as notes, because the exit code describes only the registry's own health.
 *
 * @param reported the verdicts from all nodes; if they differ for an application, the worst one is used
 */
record ApplicationCheck(List<VerdictDocument> reported) implements Check {
    private static final int MOST = 20;

    /** The names of the verdicts, from best to worst. */
    private static final List<String> KINDS =
            Stream.of(VerdictKind.values()).map(VerdictKind::name).toList();

    @Override
    public List<Finding> run() {
        Map<List<String>, VerdictDocument> worst = new LinkedHashMap<>();
        reported.stream()
                .sorted(Comparator.comparingInt(each -> -KINDS.indexOf(each.verdict())))
                .forEachOrdered(each -> worst.putIfAbsent(List.of(each.namespace(), each.name()), each));
        List<Finding> found = new ArrayList<>(
                worst.values().stream().limit(MOST).map(ApplicationCheck::note).toList());
        if (worst.size() > MOST) {
            found.add(Finding.note("More applications are in trouble: " + (worst.size() - MOST)
                    + ". GET /api/v1/verdicts/trouble lists all."));
        }
        return found;
    }

    private static Finding note(VerdictDocument application) {
        boolean isPublic = application.namespace().equals(Namespace.PUBLIC.name());
        return Finding.note(
                "Application " + application.name() + (isPublic ? "" : " in namespace " + application.namespace())
                        + " is " + Words.words(application.verdict()) + ": " + application.reason() + ".",
                "rollcall why " + Words.argument(application.name())
                        + (isPublic ? "" : " --namespace " + Words.argument(application.namespace())));
    }
}
