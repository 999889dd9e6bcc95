/** Tests ephemeral instances on three nodes that are killed, suspended and cut off. */
@NullMarked
package io.rollcall.server.system.ephemeral;

import org.jspecify.annotations.NullMarked;
