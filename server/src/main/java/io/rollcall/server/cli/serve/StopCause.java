package io.rollcall.server.cli.serve;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why the process of a node stops. */
final class StopCause {
    private static final Logger log = LoggerFactory.getLogger(StopCause.class);

    private static final String HANDLER = " handler";

    private StopCause() {}

    /** Call it from a shutdown hook. */
    static void log() {
        String signal = signal().orElse(null);
        if (signal == null) {
            log.info("this node stops, because its process exits");
        } else if (signal.equals("SIGHUP")) {
            // A user who sends this signal may expect a reload.
            log.warn("this node stops, because it got SIGHUP, as when its terminal closes. No signal reloads the"
                    + " settings. Start the node again, under systemd or nohup if it must outlast a terminal");
        } else {
            log.info("this node stops, because it got {}", signal);
        }
    }

    /** Java has no public API for signals, but the thread that waits for the hooks has a name such as "SIGHUP handler". */
    private static Optional<String> signal() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("SIG") && name.endsWith(HANDLER))
                .map(name -> name.replace(HANDLER, ""))
                .sorted()
                .findFirst();
    }
}
