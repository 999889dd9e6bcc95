/** The settings that are not in effect, and the comparison of the settings that all nodes must share. */
@NullMarked
package io.rollcall.server.cluster.settings;

import org.jspecify.annotations.NullMarked;
