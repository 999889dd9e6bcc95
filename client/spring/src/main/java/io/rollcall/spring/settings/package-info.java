/**
 * The starter's properties from all sources, and the client's settings that follow from them.
 *
 * <p>Internal: applications do not use these classes.
 */
@NullMarked
package io.rollcall.spring.settings;

import org.jspecify.annotations.NullMarked;
