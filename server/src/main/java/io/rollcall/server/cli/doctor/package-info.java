/**
 * Finds what keeps a node or a cluster from working, and names the line to change. A {@link
 * io.rollcall.server.cli.doctor.Check} looks at one part, and {@link io.rollcall.server.cli.doctor.Doctor} runs all of them.
 * Nothing here changes a file, a node or a registry.
 */
@NullMarked
package io.rollcall.server.cli.doctor;

import org.jspecify.annotations.NullMarked;
