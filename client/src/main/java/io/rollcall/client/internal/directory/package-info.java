/** The tables, indexes and listeners behind a directory, and its copy in a file. */
@NullMarked
package io.rollcall.client.internal.directory;

import org.jspecify.annotations.NullMarked;
