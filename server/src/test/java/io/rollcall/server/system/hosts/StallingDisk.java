package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A file system of one host, whose writes the test can stall. It is unmounted when the host is closed. */
final class StallingDisk {
    /**
     * A process that waits for a frozen disk cannot be killed. So a subshell thaws the disk when its input closes,
     * which happens even if this JVM is killed. The script first checks that the disk is mounted, because fsfreeze
     * would otherwise freeze the machine's own disk.
     */
    private static final String FREEZE = """
            mountpoint -q "$1"
            trap '' HUP INT TERM PIPE
            (fsfreeze --freeze "$1"; echo frozen || true; read -r line || true; fsfreeze --unfreeze "$1")
            echo thawed
            """;

    private final Host host;
    private final Path directory;

    /** Mounts the disk at a new directory. Skips the test if this machine cannot. */
    StallingDisk(Host host, Path directory) {
        this.host = host;
        this.directory = directory;
        Needs.program("mkfs.ext4", "apt-get install e2fsprogs");
        Needs.program("fsfreeze", "apt-get install util-linux");
        host.run("mkdir \"$1\"; mkfs.ext4 -q -m 0 \"$1.image\" 1G", directory);
        try {
            host.run("mount -n -o loop \"$1.image\" \"$1\"", directory);
        } catch (IllegalStateException refused) {
            Needs.that(false, "this system does not let root mount a loop device: " + refused.getMessage());
        }
    }

    void stallDuring(Runnable steps) {
        TestProcess freezer = TestProcess.start(
                new ProcessBuilder(host.shell(FREEZE, directory)).redirectErrorStream(true), line -> {});
        freezer.awaitLine(Pattern.compile("^frozen$"), Eventually.PATIENCE);
        try {
            steps.run();
        } finally {
            freezer.say("thaw");
            freezer.awaitLine(Pattern.compile("^thawed$"), Eventually.PATIENCE);
        }
    }
}
