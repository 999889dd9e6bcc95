/**
 * Decides whether a listed instance lives ({@code HeldIds}), and which held instances get no calls ({@code SkipRule}).
 * Protocols, commands and the page only format these decisions.
 */
@NullMarked
package io.rollcall.server.registry.holds;

import org.jspecify.annotations.NullMarked;
