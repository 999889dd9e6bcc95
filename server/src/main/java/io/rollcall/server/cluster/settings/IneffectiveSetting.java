package io.rollcall.server.cluster.settings;

import io.rollcall.server.platform.config.Key;
import java.util.Locale;

/**
 * Something that a node has accepted, and does not do.
 *
 * @param setting the key to look at; empty if no single key is at fault
 * @param what one sentence that every reader of the node may see
 * @param detail sentences for those who may read all namespaces; may be empty. Neither text has a secret
 */
public record IneffectiveSetting(Cause cause, String setting, String what, String detail, String remedy) {

    /** The labels are values of a metric and of the HTTP API. */
    public enum Cause {
        /** The health check of a persistent entry cannot run. */
        HEALTH_CHECK,
        /** A peer has another value of a shared key. */
        DIFFERS,
        /** The configuration file has changed since the start. */
        CHANGED_FILE,
        /** A variable, a part of the file or a pattern is ignored, or a setting lacks another one. */
        IGNORED,
        /** The node's data is not where its configuration file suggests. */
        DATA_DIR,
        /** A namespace hides the remote of the same name. */
        HIDDEN_REMOTE,
        /** Answers over UDP can have the wrong source address. */
        DNS_BIND;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public IneffectiveSetting(Cause cause, Key<?> key, String what, String remedy) {
        this(cause, key.name(), what, "", remedy);
    }

    public String withDetail() {
        return detail.isEmpty() ? what : what + " " + detail;
    }
}
