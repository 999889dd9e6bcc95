package io.rollcall.server.diagnosis.findings;

import io.rollcall.server.platform.logging.Words;

/** Builds the sentences of findings. */
final class Sentences {
    private Sentences() {}

    static String lookAt(String place) {
        return Words.ended("Look at " + place);
    }

    static String instances(int count) {
        return count + (count == 1 ? " instance" : " instances");
    }
}
