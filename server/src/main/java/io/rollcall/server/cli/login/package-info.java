/** The command that signs a person in at the company's provider. */
@NullMarked
package io.rollcall.server.cli.login;

import org.jspecify.annotations.NullMarked;
