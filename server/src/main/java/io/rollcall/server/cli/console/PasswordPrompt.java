package io.rollcall.server.cli.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads a password from the terminal, which does not show it, or from the standard input. */
public final class PasswordPrompt {
    private static final int MAX_BYTES = 1_024;

    private PasswordPrompt() {}

    public static String read(Console console) {
        String password = Terminal.find().map(PasswordPrompt::ask).orElseGet(() -> firstLine(System.in));
        if (password.contains(":")) {
            console.err().println("Spring Cloud sends no password that contains a colon; other clients do.");
        }
        return password;
    }

    private static String ask(java.io.Console terminal) {
        char[] first = terminal.readPassword("Password: ");
        char[] again = terminal.readPassword("Again: ");
        if (first == null || again == null || !Arrays.equals(first, again)) {
            throw new CommandFailedException("the two passwords are not equal; nothing was changed");
        }
        return new String(first);
    }

    /** Reads UTF-8, whatever the locale of this process is, because clients send it. */
    public static String firstLine(InputStream in) {
        try {
            // Not to the end of the input: a user may type it.
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
                line.write(next);
                if (line.size() > MAX_BYTES) {
                    throw new CommandFailedException("a password has at most " + MAX_BYTES + " bytes");
                }
            }
            return line.toString(StandardCharsets.UTF_8)
                    .replaceFirst("^\uFEFF", "")
                    .replaceFirst("\r$", "");
        } catch (IOException cut) {
            throw new CommandFailedException("the standard input cannot be read: " + cut.getMessage());
        }
    }
}
