package io.rollcall.server.platform.config;

import io.rollcall.raft.model.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses comma-separated lists of browser origins and Raft members. Pure functions. */
final class ListValues {
    /** An IPv6 address may stand in brackets. */
    private static final Pattern MEMBER = Pattern.compile("([^@]+)@\\[?([^\\[\\]]+)\\]?:([0-9]{1,5})");

    /** RFC 6454, section 6.2: scheme, host and, unless it is the scheme's default, port. */
    private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#@\\s]+");

    private ListValues() {}

    static List<String> origins(String text) {
        List<String> origins = new ArrayList<>();
        for (String each : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String origin = each.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            if (!ORIGIN.matcher(origin).matches()) {
                throw new IllegalArgumentException("'" + each.strip() + "' is not an origin");
            }
            origins.add(origin);
        }
        return List.copyOf(origins);
    }

    static List<Member> members(String text) {
        List<Member> members = new ArrayList<>();
        for (String each : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher member = MEMBER.matcher(each.trim());
            if (!member.matches()) {
                throw new IllegalArgumentException("'" + each.trim() + "' is no member");
            }
            members.add(new Member(member.group(1), member.group(2), Integer.parseInt(member.group(3))));
        }
        return List.copyOf(members);
    }
}
