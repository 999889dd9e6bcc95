/** The Distro protocol: first sync, pulls of missing writes, digest rounds and repair. */
@NullMarked
package io.rollcall.replication.distro;

import org.jspecify.annotations.NullMarked;
