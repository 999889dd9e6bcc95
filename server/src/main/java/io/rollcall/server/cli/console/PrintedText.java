package io.rollcall.server.cli.console;

import io.rollcall.server.platform.logging.Words;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/**
 * Text for a terminal. It comes from users of the registry, so characters that could control the terminal are replaced.
 *
 * @param plain without colour
 * @param colour used on terminals only, and never with {@code NO_COLOR}
 */
public record PrintedText(String plain, Optional<Style> colour) {
    public static PrintedText of(String text) {
        return new PrintedText(Words.printable(text), Optional.empty());
    }

    /** Returns the words for a status that has the name {@code name} in the API. */
    public static PrintedText status(String name) {
        Style colour = switch (name) {
            case "UP" -> Style.fg_green;
            case "DOWN" -> Style.fg_red;
            default -> Style.fg_yellow;
        };
        return new PrintedText(Words.words(name), Optional.of(colour));
    }

    int width() {
        return plain.codePointCount(0, plain.length());
    }

    /** Returns the text with its colour if standard output shows colours. */
    @Override
    public String toString() {
        return colour.isPresent() && Ansi.AUTO.enabled()
                ? colour.get().on() + plain + colour.get().off()
                : plain;
    }
}
