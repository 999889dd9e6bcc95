package io.rollcall.server.registry.search;

import java.math.BigInteger;
import java.util.Comparator;

/** Orders names by the value of the numbers in them, so that APP2 comes before APP10. */
public final class NaturalOrder implements Comparator<String> {
    public static final Comparator<String> OF_NAMES = new NaturalOrder().thenComparing(Comparator.naturalOrder());

    private NaturalOrder() {}

    /** 0 also for names that differ only in letter case or in zeros before a number. */
    @Override
    public int compare(String left, String right) {
        int i = 0;
        int j = 0;
        while (i < left.length() && j < right.length()) {
            int endOfLeft = endOfDigits(left, i);
            int endOfRight = endOfDigits(right, j);
            int order = endOfLeft > i && endOfRight > j
                    ? new BigInteger(left.substring(i, endOfLeft))
                            .compareTo(new BigInteger(right.substring(j, endOfRight)))
                    : Character.compare(Character.toLowerCase(left.charAt(i)), Character.toLowerCase(right.charAt(j)));
            if (order != 0) {
                return order;
            }
            i = Math.max(endOfLeft, i + 1);
            j = Math.max(endOfRight, j + 1);
        }
        return Integer.compare(left.length() - i, right.length() - j);
    }

    private static int endOfDigits(String text, int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }
}
