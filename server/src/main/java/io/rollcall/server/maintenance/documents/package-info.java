/**
 * The answers to maintenance requests.
 */
@NullMarked
package io.rollcall.server.maintenance.documents;

import org.jspecify.annotations.NullMarked;
