package io.rollcall.server.conformance;

import com.fasterxml.jackson.databind.node.TextNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A parsed document, independent of its format. JSON and XML give the same tree, except that XML scalars are always
 * text.
 */
public sealed interface Tree {

    enum Kind {
        TEXT,
        NUMBER,
        BOOLEAN,
        NULL
    }

    record Leaf(String text, Kind kind) implements Tree {
        @Override
        public String toString() {
            return kind == Kind.TEXT ? "\"" + text + "\"" : text;
        }
    }

    record Branch(SortedMap<String, Tree> fields) implements Tree {
        /**
         * The reference accepts fields in any order, except that an Amazon dataCenterInfo needs its name before its
         * metadata.
         */
        private static final Comparator<Map.Entry<String, Tree>> NAME_FIRST =
                Comparator.comparingInt(field -> List.of("@class", "name").contains(field.getKey()) ? 0 : 1);

        public Branch {
            fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        }

        public @Nullable Tree get(String name) {
            return fields.get(name);
        }

        /** The text of a scalar field, empty when it is absent. */
        public String text(String name) {
            return fields.get(name) instanceof Leaf leaf ? leaf.text() : "";
        }

        /** A nested object, empty when it is absent. */
        public Branch branch(String name) {
            return fields.get(name) instanceof Branch branch ? branch : new Branch(new TreeMap<>());
        }

        /** A list of objects, empty when it is absent. */
        public List<Branch> items(String name) {
            return fields.get(name) instanceof Items list
                    ? list.items().stream().map(Tree::asBranch).toList()
                    : List.of();
        }

        /** Returns a copy with a field added or replaced. */
        public Branch with(String name, Tree value) {
            SortedMap<String, Tree> changed = new TreeMap<>(fields);
            changed.put(name, value);
            return new Branch(changed);
        }

        @Override
        public String toString() {
            return fields.toString();
        }
    }

    record Items(List<Tree> items) implements Tree {
        public Items {
            items = List.copyOf(items);
        }

        @Override
        public String toString() {
            return items.toString();
        }
    }

    static Leaf text(String text) {
        return new Leaf(text, Kind.TEXT);
    }

    default Branch asBranch() {
        if (this instanceof Branch branch) {
            return branch;
        }
        throw new AssertionError("expected an object but found " + this);
    }

    /** All instances in the document, at any depth. */
    default List<Branch> instances() {
        List<Branch> found = new ArrayList<>();
        collectInstances(found);
        return found;
    }

    /** Returns this document as JSON. */
    default String json() {
        if (this instanceof Branch branch) {
            return branch.fields().entrySet().stream()
                    .sorted(Branch.NAME_FIRST)
                    .map(field -> TextNode.valueOf(field.getKey()) + ":"
                            + field.getValue().json())
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (this instanceof Items list) {
            return list.items().stream().map(Tree::json).collect(Collectors.joining(",", "[", "]"));
        }
        Leaf leaf = (Leaf) this;
        return leaf.kind() == Kind.TEXT ? TextNode.valueOf(leaf.text()).toString() : leaf.text();
    }

    /**
     * Returns the scalars and the empty objects and lists by path. The order of applications and instances does not
     * matter: an instance has its key in the path, an application its name, and any other item its position.
     */
    default SortedMap<String, Tree> leaves() {
        SortedMap<String, Tree> leaves = new TreeMap<>();
        collectLeaves("", leaves);
        return leaves;
    }

    private void collectLeaves(String path, SortedMap<String, Tree> leaves) {
        if (this instanceof Branch branch && !branch.fields().isEmpty()) {
            branch.fields()
                    .forEach((name, value) -> value.collectLeaves(path.isEmpty() ? name : path + "." + name, leaves));
        } else if (this instanceof Items list && !list.items().isEmpty()) {
            for (int i = 0; i < list.items().size(); i++) {
                Tree item = list.items().get(i);
                item.collectLeaves(path + "[" + item.keyInList(i) + "]", leaves);
            }
        } else if (leaves.put(path, this) != null) {
            throw new AssertionError("appears twice: " + path);
        }
    }

    private String keyInList(int position) {
        if (this instanceof Branch branch && branch.get("hostName") != null) {
            return keyOf(branch).toString();
        }
        return this instanceof Branch branch && branch.get("name") != null
                ? branch.text("name")
                : String.valueOf(position);
    }

    private void collectInstances(List<Branch> found) {
        if (this instanceof Items list) {
            list.items().forEach(item -> item.collectInstances(found));
        } else if (this instanceof Branch branch) {
            if (branch.get("hostName") != null && branch.get("status") != null) {
                found.add(branch);
            } else {
                branch.fields().values().forEach(field -> field.collectInstances(found));
            }
        }
    }

    /**
     * The application and the id of an instance. Without an instanceId, the id is the Amazon instance id or the host
     * name.
     */
    static Map.Entry<String, String> keyOf(Branch instance) {
        String id = instance.text("instanceId");
        if (id.isEmpty()) {
            id = instance.branch("dataCenterInfo").branch("metadata").text("instance-id");
        }
        return Map.entry(instance.text("app"), id.isEmpty() ? instance.text("hostName") : id);
    }

    /** Parses the body of an answer as its Content-Type states. */
    static Branch of(HttpAnswer answer) {
        return answer.mediaType().equals("application/xml")
                ? XmlTree.parse(answer.content())
                : JsonTree.parse(answer.content());
    }
}
