package io.rollcall.server.node;

import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.testkit.Eventually;
import java.time.Duration;

/** The real environment, with limits that a slow machine does not exceed. */
public class PatientEnvironment extends SystemEnvironment {
    private final HttpTuning tuning;

    public PatientEnvironment(HttpTuning tuning) {
        this.tuning = tuning;
    }

    @Override
    public HttpTuning httpTuning() {
        return tuning;
    }

    @Override
    public Duration realLimit(Duration usual) {
        return Eventually.PATIENCE;
    }
}
