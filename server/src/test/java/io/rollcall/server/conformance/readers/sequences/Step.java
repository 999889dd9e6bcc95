package io.rollcall.server.conformance.readers.sequences;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One line of a sequence, such as {@code override 3 status=DOWN at=b}. A missing argument has the simplest value.
 *
 * @param instance the number of an address; 0 if the step concerns none
 */
record Step(Verb verb, int instance, Map<String, String> arguments) {
    /** Each request goes to the node {@code at}, or to the next one if that is down. {@code west} names the other region. */
    enum Verb {
        /** Starts a process unless one runs: {@code by}, {@code persistent}, {@code status}, {@code unhealthy}, {@code weight}, {@code version}, {@code check}. */
        REGISTER,
        /** The client cancels, or the operator if none runs. */
        CANCEL,
        /** Removes the override and the values, and cancels. This resets a state that the docs leave undefined. */
        CLEAR,
        /** With regions, the process hangs, unless {@code how} is {@code KILLED} or {@code VANISHED}. */
        CRASH,
        RECONNECT,
        OVERRIDE,
        /** Sets the override of a drain. The route of a drain would also wait for the clock. */
        DRAIN,
        REMOVE_OVERRIDE,
        EUREKA_OVERRIDE,
        EUREKA_REMOVE_OVERRIDE,
        EUREKA_METADATA,
        /** Sets {@code weight}, {@code version} or {@code owner}; {@code none} removes the value. */
        SET,
        /** Sets the same values, {@code enabled} or {@code healthy}. */
        NACOS_UPDATE,
        CHANGE_MODE,
        /** Closes the port of the health check, or opens it again. */
        TOGGLE_CHECK,
        /** Ten instances of another application die at each node, which then holds whatever expires. */
        MANY_DIE,
        EVICT_HELD,
        /** Stops one node, or kills it with {@code kill}. */
        STOP,
        /** Starts the stopped node, with an empty data directory if the step has {@code new-disk}. */
        START,
        /**
         * Stops all nodes for {@code seconds}, and starts them in {@code order}, with a {@code gap} after the first.
         * With {@code new-disk}, the node that stopped first loses its files, unless it has no peer.
         */
        RESTART_ALL,
        /** Only with regions: restarts one node, with {@code kill} or {@code new-disk}. */
        RESTART,
        /** Only with regions: no node, or not the one {@code at}, can read the other region. A {@code short} cut ends after 3 s. */
        CUT,
        HEAL,
        /**
         * Cuts the node {@code at} off from its peers. In a sequence with regions, the node rejoins before a lease
         * ends.
         */
        SPLIT,
        REJOIN,
        WAIT
    }

    static Step parse(String line) {
        List<String> words = List.of(line.strip().split(" +"));
        int instance = 0;
        Map<String, String> arguments = new LinkedHashMap<>();
        for (String word : words.subList(1, words.size())) {
            if (Character.isDigit(word.charAt(0))) {
                instance = Integer.parseInt(word);
            } else {
                String[] parts = word.split("=", 2);
                arguments.put(parts[0], parts.length == 1 ? "" : parts[1]);
            }
        }
        return new Step(Verb.valueOf(words.get(0).toUpperCase(Locale.ROOT).replace('-', '_')), instance, arguments);
    }

    boolean has(String name) {
        return arguments.containsKey(name);
    }

    String text(String name, String otherwise) {
        return arguments.getOrDefault(name, otherwise);
    }

    int number(String name, int otherwise) {
        return Integer.parseInt(text(name, Integer.toString(otherwise)));
    }

    /** The weight and the metadata among the arguments. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(arguments);
        values.keySet().retainAll(Set.of("weight", "version", "owner"));
        return values;
    }

    Step without(String name) {
        Map<String, String> rest = new LinkedHashMap<>(arguments);
        rest.remove(name);
        return new Step(verb, instance, rest);
    }

    @Override
    public String toString() {
        StringBuilder line =
                new StringBuilder(verb.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        line.append(instance == 0 ? "" : " " + instance);
        arguments.forEach((name, value) -> line.append(' ').append(name).append(value.isEmpty() ? "" : "=" + value));
        return line.toString();
    }
}
