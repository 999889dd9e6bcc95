package io.rollcall.server.platform.access;

/** What the access file stores of a secret. It is enough to recognise the secret, but not to show it to others. */
public sealed interface Secret permits GeneratedSecret, ChosenSecret {
    /**
     * Parses the form that {@link #text} returns.
     *
     * @throws IllegalArgumentException if the text has neither form; the message does not repeat it
     */
    static Secret parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts[0].equalsIgnoreCase(GeneratedSecret.FORM) && parts.length == 2) {
            return GeneratedSecret.parse(parts[1]);
        }
        if (parts[0].equalsIgnoreCase(ChosenSecret.FORM) && parts.length == 4) {
            return ChosenSecret.parse(parts[1], parts[2], parts[3]);
        }
        throw new IllegalArgumentException(
                "the password is neither sha256:HASH nor pbkdf2:ROUNDS:SALT:HASH; 'rollcall access add' writes both");
    }

    /** Whether this is the secret that a caller has sent. */
    boolean matches(String sent);

    /** The form in the access file. */
    String text();
}
