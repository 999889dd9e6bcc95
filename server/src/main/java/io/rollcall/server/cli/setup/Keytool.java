package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The program keytool, which every Java runtime has. The JDK has no public class that signs certificates.
 *
 * @param work folder for temporary files, which only its owner can read
 */
record Keytool(Path program, Path work) {
    /** Not secret: the permissions of the files protect the keys. But PKCS #12 files need a password. */
    static final String PASSWORD = "rollcall";

    private static final long MAX_SECONDS = 120;

    static Keytool ofThisJava(Path work) {
        return new Keytool(Path.of(System.getProperty("java.home"), "bin", "keytool"), work);
    }

    /** Runs a command on a PKCS #12 key store, and returns the changed one. An empty array stands for a new one. */
    byte[] change(byte[] store, List<String> arguments) throws IOException {
        Path file = work.resolve("keytool.p12");
        if (store.length > 0) {
            Files.write(file, store);
        }
        try {
            List<String> command = new ArrayList<>(List.of(program.toString()));
            command.addAll(arguments);
            command.addAll(List.of("-keystore", file.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
            command.addAll(List.of("-J-Duser.language=en", "-J-XX:TieredStopAtLevel=1"));
            run(command);
            return Files.readAllBytes(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void run(List<String> command) throws IOException {
        Process process = start(command);
        try {
            // The output is a few lines, so it fits into the pipe.
            if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
                throw new CommandFailedException("keytool did not end within " + MAX_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
                throw new CommandFailedException(
                        "keytool failed: " + output.strip().replaceAll("\\s+", " "));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        } finally {
            process.destroyForcibly();
        }
    }

    private Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException missing) {
            throw new CommandFailedException("this Java cannot make certificates, because it has no program " + program
                    + ": use a complete JDK or JRE, version 17 or later");
        }
    }
}
