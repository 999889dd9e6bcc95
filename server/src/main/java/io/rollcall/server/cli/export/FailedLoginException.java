package io.rollcall.server.cli.export;

import io.rollcall.server.feature.ServerReader;

/** Nacos has refused a request's token, and the login for a new token has failed. */
final class FailedLoginException extends ServerReader.RefusedException {
    private static final long serialVersionUID = 1L;

    FailedLoginException(ServerReader.RefusedException refusal) {
        super(refusal.status(), String.valueOf(refusal.getMessage()));
    }

    FailedLoginException(String why) {
        super(403, why);
    }
}
