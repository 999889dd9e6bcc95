package io.rollcall.server.platform.config.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

public record ExpectedCodes(List<Codes> parts) {
    public static final ExpectedCodes DEFAULT = new ExpectedCodes(List.of(new Codes(200, 299)));
    private static final int MAX_PARTS = 16;

    record Codes(int from, int to) {
        @Override
        public String toString() {
            return from == to ? String.valueOf(from) : from + "-" + to;
        }
    }

    public static ExpectedCodes parse(String text) {
        String[] written = text.split(",", -1);
        if (written.length > MAX_PARTS) {
            throw new IllegalArgumentException("has more than " + MAX_PARTS + " parts");
        }
        List<Codes> parts = new ArrayList<>();
        for (String part : written) {
            String code = part.strip();
            if (!code.matches("[2-5][0-9]{2}(-[2-5][0-9]{2})?")) {
                throw new IllegalArgumentException("is not a list of codes from 200 to 599, such as 200-299,304");
            }
            int from = Integer.parseInt(code.substring(0, 3));
            int to = Integer.parseInt(code.substring(code.length() - 3));
            if (from > to) {
                throw new IllegalArgumentException("has a range that ends before it begins");
            }
            parts.add(new Codes(from, to));
        }
        return new ExpectedCodes(parts);
    }

    public boolean contains(int code) {
        return parts.stream().anyMatch(part -> code >= part.from() && code <= part.to());
    }

    @Override
    public String toString() {
        return parts.stream().map(Codes::toString).collect(Collectors.joining(","));
    }
}
