package io.rollcall.server.cli.console;

import io.rollcall.server.platform.logging.ControlCharacters;
import java.io.PrintWriter;

/**
 * Standard output of a command. It escapes the control characters that JSON permits in strings, such as U+009B, so that
 * no registered text in a printed document can control the terminal.
 */
final class EscapingWriter extends PrintWriter {
    EscapingWriter(PrintWriter out) {
        super(out, true);
    }

    @Override
    public void write(String text, int offset, int length) {
        String escaped = ControlCharacters.escapeInJson(text.substring(offset, offset + length));
        super.write(escaped, 0, escaped.length());
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int unit) {
        write(String.valueOf((char) unit));
    }
}
