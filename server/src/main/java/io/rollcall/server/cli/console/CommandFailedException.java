package io.rollcall.server.cli.console;

import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.logging.Secrets;

/** A command failed. The message is one line: the cause, and what to do about it. */
public final class CommandFailedException extends RuntimeException {
    /** The exit code of a command whose request was refused, or named something unknown. */
    public static final int REFUSED = 1;

    /** The exit code of a command that could not do its work, or has a wrong argument. */
    public static final int FAILED = 2;

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final ProblemCode problem;

    public CommandFailedException(String message) {
        this(message, FAILED, ProblemCode.OTHER);
    }

    private CommandFailedException(String message, int exitCode, ProblemCode problem) {
        super(Secrets.hide(message));
        this.exitCode = exitCode;
        this.problem = problem;
    }

    /** Returns the failure of a command that reached a node, which refused the request or does not know a name. */
    public static CommandFailedException refused(String message) {
        return refused(message, ProblemCode.OTHER);
    }

    public static CommandFailedException refused(String message, ProblemCode problem) {
        return new CommandFailedException(message, REFUSED, problem);
    }

    /** Returns the same failure with a longer explanation. */
    public CommandFailedException withMessage(String message) {
        return new CommandFailedException(message, exitCode, problem);
    }

    public CommandFailedException withProblem(ProblemCode code) {
        return new CommandFailedException(getMessage(), exitCode, code);
    }

    /**
     * The code of the node's refusal, or {@code NO_SUCH_PATH} if no node has the route; {@code OTHER} for any other
     * failure.
     */
    public ProblemCode problem() {
        return problem;
    }

    public int exitCode() {
        return exitCode;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
