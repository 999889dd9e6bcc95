/** Creates the files of secured nodes: certificates, secrets and configuration. */
@NullMarked
package io.rollcall.server.cli.setup;

import org.jspecify.annotations.NullMarked;
