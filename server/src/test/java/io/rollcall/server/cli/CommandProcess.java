package io.rollcall.server.cli;

import io.rollcall.server.Main;
import io.rollcall.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;

/** Starts commands that run until they are stopped. */
public final class CommandProcess {
    private CommandProcess() {}

    public static TestProcess start(String... arguments) {
        List<String> command = new ArrayList<>(List.of("-cp", System.getProperty("java.class.path")));
        command.add(Main.class.getName());
        command.addAll(List.of(arguments));
        return TestProcess.java(command);
    }
}
