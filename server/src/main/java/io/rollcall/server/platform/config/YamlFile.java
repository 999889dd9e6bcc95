package io.rollcall.server.platform.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * Reads a configuration file in YAML. It reads single tokens because the type of the key decides what a value means:
 * YAML reads {@code 010} as the number 8, but a name keeps its three digits.
 */
final class YamlFile {
    private static final YAMLFactory YAML = YAMLFactory.builder()
            .loaderOptions(limits())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(YAMLParser.Feature.EMPTY_STRING_AS_NULL)
            .build();

    /** Octal numbers from 8 on. Smaller ones have the same value as decimal numbers. */
    private static final Pattern OCTAL = Pattern.compile("[-+]?0[0_]*[1-7]_*[0-7][0-7_]*");

    private final KeyTable keys;
    private final YAMLParser parser;
    private final String source;
    private final List<String> warnings;
    private final Map<String, RawValue> found = new LinkedHashMap<>();

    private YamlFile(KeyTable keys, YAMLParser parser, String source, List<String> warnings) {
        this.keys = keys;
        this.parser = parser;
        this.source = source;
        this.warnings = warnings;
    }

    private static LoaderOptions limits() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(ConfigFile.MAX_BYTES);
        return options;
    }

    /** Returns the values by key name, and adds a warning for each ignored part. */
    static Map<String, RawValue> read(KeyTable keys, String text, String source, List<String> warnings)
            throws IOException {
        try (YAMLParser parser = YAML.createParser(text)) {
            YamlFile file = new YamlFile(keys, parser, source, warnings);
            JsonToken root = parser.nextToken();
            if (root == JsonToken.START_OBJECT) {
                file.mapping("");
            } else if (root != null && root != JsonToken.VALUE_NULL) {
                throw new InvalidConfigException(
                        source + " is not a YAML mapping of keys to values" + YamlErrors.noBreakSpace(text));
            }
            if (file.hasAnotherDocument()) {
                warnings.add(source + " has a second YAML document, which is ignored; it begins at line "
                        + YamlErrors.secondDocument(text) + ". Move its keys above that line");
            }
            return file.found;
        } catch (JsonProcessingException broken) {
            throw new InvalidConfigException(source + " is not YAML" + YamlErrors.explained(broken));
        }
    }

    private boolean hasAnotherDocument() throws IOException {
        try {
            JsonToken next = parser.nextToken();
            return next != null && next != JsonToken.VALUE_NULL;
        } catch (JsonProcessingException broken) {
            return true;
        }
    }

    private void mapping(String prefix) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = prefix + parser.currentName();
            Key<?> key = keys.find(name);
            JsonToken value = parser.nextToken();
            if (key != null && key.kind().isList() && value.isStructStart()) {
                put(name, RawValue.of(String.join(key.kind().separator, items(key)), source));
            } else if (keys.ownerOf(name).isPresent()) {
                put(name, RawValue.of(words(), source));
            } else if (value == JsonToken.START_OBJECT) {
                mapping(name + ".");
            } else if (value == JsonToken.START_ARRAY && key == null) {
                parser.skipChildren();
                put(name, RawValue.none(source));
            } else if (value == JsonToken.START_ARRAY) {
                throw new InvalidConfigException(name + " (from " + source + ") is a list; one value is allowed");
            } else {
                scalar(name, key);
            }
        }
    }

    private void scalar(String name, @Nullable Key<?> key) throws IOException {
        RawValue value = scalar(key);
        boolean group =
                key == null && keys.all().stream().anyMatch(each -> each.name().startsWith(name + "."));
        if (value.text() == null && group) {
            return;
        }
        boolean typed = key != null && key.kind() == Key.Kind.SCALAR && value.text() != null;
        if (typed && OCTAL.matcher(parser.getText()).matches() && parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            warnings.add(name + " (from " + source + ") is " + normalForm() + ", because YAML reads " + value.text()
                    + " as an octal number; write the number without a leading zero");
        }
        put(name, typed ? RawValue.of(normalForm(), source) : value);
    }

    private void put(String name, RawValue value) {
        if (found.put(name, value) != null) {
            throw new InvalidConfigException(name + " (from " + source + ") is given twice");
        }
    }

    /** Returns the characters in the file. */
    private RawValue scalar(@Nullable Key<?> key) throws IOException {
        String text = String.valueOf(parser.getText());
        // Without its asterisk, the pattern would let a database fail over, or hide an outage.
        if (parser.isCurrentAlias()
                && key != null
                && List.of(Keys.FALLBACK_EXCEPT, Keys.OUTAGES_REQUIRED, Keys.OUTAGES_OPTIONAL)
                        .contains(key)) {
            throw new InvalidConfigException(
                    key.name() + " (from " + source + "): YAML reads *" + text + " as an alias; put it into quotes");
        }
        if (parser.isCurrentAlias()) {
            warnings.add(source + " has the alias *" + text + " at line "
                    + parser.currentTokenLocation().getLineNr()
                    + ", which counts as the text '" + text + "'; write the value itself");
        }
        return parser.hasToken(JsonToken.VALUE_NULL)
                ? RawValue.none(source)
                : RawValue.of(text.replaceFirst("\\R+$", ""), source);
    }

    /** Returns the number or boolean that YAML reads, such as true for yes. */
    private String normalForm() throws IOException {
        return switch (parser.currentToken()) {
            case VALUE_TRUE, VALUE_FALSE -> String.valueOf(parser.getBooleanValue());
            case VALUE_NUMBER_INT -> String.valueOf(parser.getNumberValue());
            default -> parser.getText().strip();
        };
    }

    /** Returns the items of a list, or the fields of a mapping as {@code name: value}. */
    private List<String> items(Key<?> key) throws IOException {
        List<String> items = new ArrayList<>();
        boolean fields = parser.currentToken() == JsonToken.START_OBJECT;
        for (JsonToken next = parser.nextToken(); !next.isStructEnd(); next = parser.nextToken()) {
            String name = "";
            if (fields) {
                name = parser.currentName() + ": ";
                next = parser.nextToken();
            }
            if (next == JsonToken.START_OBJECT && !fields && key.kind().hasNamedParts()) {
                items.addAll(items(key));
            } else if (next.isStructStart() && fields && key.kind() == Key.Kind.ENTRIES) {
                items.add(name + words());
            } else if (next.isStructStart() || (fields && !key.kind().hasNamedParts())) {
                throw new InvalidConfigException(key.name() + " (from " + source
                        + ") has an item that is no plain text; put it into quotes if it has a colon and a blank");
            } else {
                String written = scalar(key).text();
                if (written != null) {
                    items.add(name + written);
                } else if (fields) {
                    warnings.add(key.name() + " (from " + source + ") ignores " + name
                            + "it has no value; check the indentation");
                }
            }
        }
        return items;
    }

    /** Returns the value of one entry as its words. The fields of a mapping become options. */
    private String words() throws IOException {
        if (!parser.currentToken().isStructStart()) {
            return Objects.requireNonNullElse(scalar(null).text(), "");
        }
        StringJoiner words = new StringJoiner(", ");
        for (JsonToken next = parser.nextToken(); !next.isStructEnd(); next = parser.nextToken()) {
            if (next == JsonToken.FIELD_NAME) {
                String option = parser.currentName();
                parser.nextToken();
                words.add(ConfigFile.option(option, words()));
            } else {
                words.add(words());
            }
        }
        return words.toString();
    }
}
