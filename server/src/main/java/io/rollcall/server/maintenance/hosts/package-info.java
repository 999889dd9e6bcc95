/**
 * Finds instances by host, zone and metadata, and decides who may write which rule.
 */
@NullMarked
package io.rollcall.server.maintenance.hosts;

import org.jspecify.annotations.NullMarked;
