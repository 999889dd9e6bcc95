package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.util.List;

/** Looks at one part of a node or a cluster. */
interface Check {
    /**
     * Returns what was found; empty if there was nothing to look at. May block for seconds.
     *
     * @throws InvalidConfigException if the configuration is wrong so that no node would start with it
     */
    List<Finding> run();
}
