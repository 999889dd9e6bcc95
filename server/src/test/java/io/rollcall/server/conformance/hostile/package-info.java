/**
 * Tests of malicious and broken clients, over real sockets to nodes in the same process: invalid requests, slow senders
 * and readers, forged identities, and more connections, data or instances than the limits allow.
 */
@NullMarked
package io.rollcall.server.conformance.hostile;

import org.jspecify.annotations.NullMarked;
