package io.rollcall.server.conformance.readers.sequences;

import java.util.Random;
import java.util.SplittableRandom;

/** Draws the steps of a seed: rounds with a step for most instances, and events of the cluster between them. */
final class RandomSteps {
    private static final int INSTANCES = 12;
    private static final int EVENTS = 2;
    private static final int STEPS_IN_REGIONS = 14;

    private final Random random;

    RandomSteps(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    void play(SequenceRun run) {
        rounds(run, 4);
        for (int i = 0; i < EVENTS; i++) {
            event(run);
            rounds(run, 2);
        }
    }

    void playInRegions(Run run) {
        take(run, "register 1" + at());
        take(run, "register 3");
        take(run, any("many-die", "many-die", "many-die west", "register 4"));
        while (run.taken().size() < STEPS_IN_REGIONS) {
            String number = " " + any("1", "1", "2", "3", "3", "4");
            take(
                    run,
                    switch (random.nextInt(15)) {
                        case 0 -> "register" + number + at();
                        case 1, 2, 3 -> "crash" + number + any("", "", " how=KILLED", " how=VANISHED");
                        case 4, 5 -> any("drain", "drain", "remove-override", "cancel", "register") + number + at();
                        case 6 -> any("many-die", "many-die", "evict-held") + maybe(3, "west");
                        case 7, 8 -> "cut" + any("", "", " short", at()) + maybe(4, "west");
                        case 9 -> "heal" + maybe(3, "west");
                        case 10 -> "restart" + at() + maybe(2, "kill") + maybe(2, "new-disk");
                        case 11, 12 -> any("remove-override", "eureka-metadata") + number + at();
                        case 13 -> "split" + at();
                        default -> "restart-all" + maybe(2, "kill") + maybe(2, "long") + maybe(2, "west");
                    });
        }
    }

    private void event(SequenceRun run) {
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> {
                endSome(run);
                take(run, "wait seconds=" + any("10", "25", "45", "75", "100"));
            }
            case 3 -> {
                endSome(run);
                take(run, restartAll());
                take(run, "wait seconds=" + any("0", "0", "0", "40"));
            }
            case 4, 5 -> {
                take(run, "stop" + at() + maybe(2, "kill"));
                rounds(run, 2);
                take(run, "wait seconds=" + any("0", "0", "10", "40"));
                take(run, any("start" + maybe(3, "new-disk"), restartAll(), restartAll()));
            }
            case 6, 7 -> {
                take(run, "split" + at());
                rounds(run, 2);
                take(run, "wait seconds=" + any("0", "10", "40", "75"));
                rounds(run, 1);
                take(run, "rejoin");
            }
            default -> {
                take(run, "wait seconds=40");
                take(run, "many-die");
                endSome(run);
                take(run, "wait seconds=" + any("40", "40", "100"));
                rounds(run, 2);
                take(run, "evict-held");
            }
        }
    }

    private String restartAll() {
        return "restart-all seconds=" + any("1", "5", "45", "120") + " order="
                + any("abc", "acb", "bac", "bca", "cab", "cba") + maybe(3, "kill")
                + maybe(2, "gap=" + any("3", "13", "45")) + maybe(4, "new-disk");
    }

    private void endSome(SequenceRun run) {
        random.ints(6, 1, INSTANCES + 1)
                .distinct()
                .forEach(number -> take(run, any("crash ", "crash ", "crash ", "cancel ") + number));
    }

    private void rounds(SequenceRun run, int count) {
        for (int round = 0; round < count; round++) {
            for (int number = 1; number <= INSTANCES; number++) {
                take(run, step(run.address(number)).replaceFirst(" |$", " " + number + " ") + at());
            }
        }
    }

    private String step(Address address) {
        if (address.model.needsClearing() && address.process().isPresent()) {
            return "clear";
        }
        if (!address.model.isListed() || (address.process().isEmpty() && random.nextInt(3) == 0)) {
            return register(address);
        }
        if (address.model.status.isChecked() && random.nextInt(address.model.status.isPortClosed ? 12 : 2) == 0) {
            return "toggle-check";
        }
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> register(address);
            case 3 -> any("cancel", "crash", "reconnect");
            case 4, 5 -> "drain";
            case 6 -> "override status=" + any("UP", "UP", "DOWN", "STARTING");
            case 7 -> "remove-override";
            case 8 -> "eureka-override status=" + any("UP", "DOWN", "OUT_OF_SERVICE");
            case 9 ->
                any("eureka-remove-override" + any("", " status=UP", " status=UP"), "eureka-metadata " + metadata());
            case 10, 11, 12 -> "set weight=" + any("0", "0", "4", "none", "none") + maybe(5, metadata());
            case 13 -> "set " + any(metadata(), any("version=none", "owner=none"));
            case 14, 15 -> "nacos-update enabled=" + any("false", "false", "true") + maybe(4, metadata());
            case 16, 17 ->
                "nacos-update " + any("weight=" + any("0", "1", "5"), metadata(), "healthy=" + any("true", "false"));
            default -> "change-mode";
        };
    }

    private String register(Address address) {
        String client =
                "by=" + any("EUREKA", "EUREKA", "LONG_LEASE", "NATIVE", "NACOS_HTTP", "NACOS_HTTP", "NACOS_GRPC");
        boolean isChecked = address.number == Address.CHECKED;
        return "register"
                + (address.model.isListed()
                        ? ""
                        : maybe(address.model.registrations == 0 ? 1 : 5, client)
                                + maybe(isChecked ? 1 : 5, "persistent"))
                + maybe(3, "status=" + any("DOWN", "DOWN", "STARTING", "OUT_OF_SERVICE", "OUT_OF_SERVICE unhealthy"))
                + maybe(4, "weight=" + any("0", "2", "3"))
                + maybe(2, "version=2")
                + (isChecked ? " check" : "");
    }

    private String metadata() {
        return any("version=1", "version=2", "version=3", "owner=anna");
    }

    private String at() {
        return " at=" + any("a", "b", "c");
    }

    private String maybe(int oneIn, String argument) {
        return random.nextInt(oneIn) == 0 ? " " + argument : "";
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static void take(Run run, String line) {
        run.take(Step.parse(line));
    }
}
