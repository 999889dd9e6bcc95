package io.rollcall.server.conformance.readers.sequences;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Steps for a new cluster. The text form is {@code 3 public; register 1; drain 1}.
 *
 * @param namespaces where the readers look. All instances are in {@code public}, and {@code dev} borrows them. The name
 *     {@code regions} in their place chooses a {@link RegionRun}. With {@code joined}, its regions join each other
 */
record Sequence(int nodes, List<String> namespaces, List<Step> steps) {
    static Sequence parse(String text) {
        List<String> lines = List.of(text.strip().split("\\s*[;\\n]\\s*"));
        List<String> head = List.of(lines.get(0).split(" "));
        return new Sequence(
                Integer.parseInt(head.get(0)),
                head.subList(1, head.size()),
                lines.stream().skip(1).map(Step::parse).toList());
    }

    boolean hasRegions() {
        return namespaces.contains("regions");
    }

    Sequence with(List<Step> others) {
        return new Sequence(nodes, namespaces, List.copyOf(others));
    }

    /** Returns a sequence that still fails, but not without any one of its steps or arguments. */
    Sequence shrink(Predicate<Sequence> fails) {
        Sequence shortest = this;
        for (int index = 0, sinceGain = 0; ; ) {
            List<Sequence> candidates = shortest.simpler();
            if (sinceGain >= candidates.size()) {
                return shortest;
            }
            index %= candidates.size();
            if (fails.test(candidates.get(index))) {
                shortest = candidates.get(index);
                sinceGain = 0;
                index = Math.max(0, index - 2);
            } else {
                sinceGain++;
                index++;
            }
        }
    }

    /** The largest cuts come first. */
    private List<Sequence> simpler() {
        List<Sequence> all = new ArrayList<>();
        all.add(new Sequence(1, namespaces, steps));
        all.add(new Sequence(nodes, hasRegions() ? namespaces : List.of("public"), steps));
        for (int length = Integer.highestOneBit(steps.size() / 2 + 1); length > 0; length /= 2) {
            for (int from = 0; from + length <= steps.size(); from += length) {
                List<Step> rest = new ArrayList<>(steps);
                rest.subList(from, from + length).clear();
                all.add(with(rest));
            }
        }
        for (int index = 0; index < steps.size(); index++) {
            for (String name : steps.get(index).arguments().keySet()) {
                List<Step> plainer = new ArrayList<>(steps);
                plainer.set(index, steps.get(index).without(name));
                all.add(with(plainer));
            }
        }
        all.removeIf(this::equals);
        return all;
    }

    @Override
    public String toString() {
        return nodes + " " + String.join(" ", namespaces)
                + steps.stream().map(step -> "; " + step).collect(Collectors.joining());
    }
}
