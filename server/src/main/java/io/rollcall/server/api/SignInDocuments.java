package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The documents of the route {@code login}. */
public final class SignInDocuments {
    private SignInDocuments() {}

    /** The provider's authorization endpoint, with the parameters that all sign-ins share. */
    public record Provider(@JsonProperty(required = true) String url) {}

    /** The provider's authorization code, with the PKCE verifier and the redirect URI that began the sign-in. */
    public record Code(String code, String verifier, String redirectUri) {}

    /** A finished sign-in. The name has the form {@code ISSUER:NAME}. */
    public record SignedIn(
            @JsonProperty(required = true) String token,
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) String expiresAt) {}
}
