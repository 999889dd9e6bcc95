package io.rollcall.server.platform.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An environment variable that stands for an option of the commands that ask a node. A node ignores it in silence. */
public enum CommandVariable {
    AT,
    NAMESPACE,
    TRUSTED_FILE,
    CREDENTIALS_FILE,
    KEY_FILE,
    CERTIFICATES_FILE;

    public String variable() {
        return "ROLLCALL_" + name();
    }

    public String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns its value. An empty variable counts as not set. */
    public Optional<String> in(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(variable())).filter(value -> !value.isBlank());
    }

    static boolean isOne(String variable) {
        return Arrays.stream(values()).anyMatch(each -> each.variable().equals(variable));
    }
}
