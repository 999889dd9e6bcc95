package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/** The wall clock of a process, which libfaketime shifts. The monotonic clock stays as it is. */
final class ShiftedClock {
    private final Path file;

    ShiftedClock(Path file, Duration ahead) throws IOException {
        this.file = file;
        setAhead(ahead);
    }

    /** Sets the clock's offset. The process sees the change within a second. */
    void setAhead(Duration ahead) throws IOException {
        Path next = Files.writeString(Path.of(file + ".new"), "+" + ahead.toSeconds() + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns a command that executes its further arguments with this clock. Skips the test without libfaketime. */
    List<String> launcher(Host host) {
        String library = host.run("""
                IFS=:
                for folder in /usr/lib/* /usr/lib64 $LD_LIBRARY_PATH; do
                  if [ -f "$folder/$1" ]; then echo "$folder/$1"; break; fi
                done
                """, "faketime/libfaketimeMT.so.1");
        Needs.that(!library.isEmpty(), "libfaketime is missing. Install it: apt-get install libfaketime");
        return host.launcher(
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
    }
}
