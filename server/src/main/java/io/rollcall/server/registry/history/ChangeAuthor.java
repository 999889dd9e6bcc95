package io.rollcall.server.registry.history;

import java.util.function.Supplier;

/**
 * Names who causes the changes that the current thread makes. The stores need no such parameter then, and a request that
 * changes nothing does not compute a name.
 */
public final class ChangeAuthor {
    private static final ThreadLocal<Supplier<String>> CURRENT = ThreadLocal.withInitial(() -> () -> "");

    private ChangeAuthor() {}

    /** Makes a change on behalf of {@code author}, whose name is computed when it is needed. */
    public static void run(Supplier<String> author, Runnable change) {
        call(author, () -> {
            change.run();
            return true;
        });
    }

    /** Same as {@link #run}, for a change with a result. */
    public static <T> T call(Supplier<String> author, Supplier<T> change) {
        Supplier<String> before = CURRENT.get();
        CURRENT.set(author);
        try {
            return change.get();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Returns a change that has the present author on any thread. */
    public static <T> Supplier<T> carriedBy(Supplier<T> change) {
        String author = current();
        return () -> call(() -> author, change);
    }

    /** Names the author of all changes of this thread. */
    public static void always(String author) {
        CURRENT.set(() -> author);
    }

    /** Returns the author; empty if the registry itself makes the change. */
    static String current() {
        return CURRENT.get().get();
    }
}
