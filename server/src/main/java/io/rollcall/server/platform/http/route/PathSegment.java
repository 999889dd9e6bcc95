package io.rollcall.server.platform.http.route;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.glassfish.grizzly.http.Method;
import org.jspecify.annotations.Nullable;

/** A segment in the tree of all paths. Its children are the segments that can follow. */
final class PathSegment {
    private final byte[] name;
    private final List<PathSegment> words = new ArrayList<>();
    private final IdentityHashMap<Method, Route> routes = new IdentityHashMap<>();
    private @Nullable Route anyMethod;
    private @Nullable PathSegment parameter;
    private @Nullable PathSegment rest;

    PathSegment(String name) {
        this.name = name.getBytes(StandardCharsets.US_ASCII);
    }

    PathSegment child(String segment) {
        if (segment.equals(PathTemplate.PARAMETER)) {
            parameter = parameter == null ? new PathSegment(segment) : parameter;
            return parameter;
        }
        if (segment.equals(PathTemplate.REST)) {
            rest = rest == null ? new PathSegment(segment) : rest;
            return rest;
        }
        for (PathSegment word : words) {
            if (word.text().equals(segment)) {
                return word;
            }
        }
        PathSegment added = new PathSegment(segment);
        words.add(added);
        return added;
    }

    void add(String method, Route route) {
        Route before = anyMethod;
        if (method.equals(AnyMethod.NAME)) {
            anyMethod = route;
        } else {
            before = routes.put(Method.valueOf(method), route);
        }
        if (before != null) {
            throw new IllegalStateException(route + " and " + before + " are the same route");
        }
    }

    /** Finds the route from the slash at {@code at}. Words win over parameters. A slash at the end is ignored. */
    @Nullable
    Route find(byte[] path, int at, int end, Method method) {
        Route found = null;
        if (end - at <= 1) {
            found = route(method);
        } else {
            int stop = at + 1;
            while (stop < end && path[stop] != '/') {
                stop++;
            }
            for (int i = 0; i < words.size() && found == null; i++) {
                PathSegment word = words.get(i);
                if (Arrays.equals(word.name, 0, word.name.length, path, at + 1, stop)) {
                    found = word.find(path, stop, end, method);
                }
            }
            if (found == null && parameter != null && stop > at + 1) {
                found = parameter.find(path, stop, end, method);
            }
        }
        return found == null && rest != null ? rest.route(method) : found;
    }

    private @Nullable Route route(Method method) {
        Route route = routes.get(method);
        return route == null ? anyMethod : route;
    }

    /** Collects the words in front of the last fixed segment of each path. */
    void collectLeading(Set<String> leading) {
        for (PathSegment word : words) {
            if (!word.words.isEmpty() && word.parameter == null) {
                leading.add(word.text());
                word.collectLeading(leading);
            }
        }
    }

    private String text() {
        return new String(name, StandardCharsets.US_ASCII);
    }
}
