/** The parts of the settings that the builder creates. */
@NullMarked
package io.rollcall.client.internal.settings;

import org.jspecify.annotations.NullMarked;
