package io.rollcall.server.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The objects that Helm renders from the chart, for the namespace {@code registry}. */
public record Chart(List<JsonNode> objects) {
    public static final String FOLDER = "deploy/helm/rollcall";
    public static final Guide GUIDE = new Guide("docs/kubernetes.md");

    public static String helm(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(
                0,
                Needs.program("helm", "micromamba install -c conda-forge kubernetes-helm")
                        .toString());
        command.addAll(List.of("--namespace=registry", "--kubeconfig="));
        return TestProcess.run(Eventually.PATIENCE, command);
    }

    public static Chart parse(String yaml) throws IOException {
        return new Chart(new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml)
                .readAll());
    }

    /** Renders a file of values, and further values in the form of {@code --set}. */
    public static Chart render(String yaml, String set) throws IOException {
        Path file = Files.writeString(Files.createTempFile("values", ".yaml"), yaml);
        try {
            return parse(helm("template", FOLDER, "--values=" + file, "--set=" + set));
        } finally {
            Files.delete(file);
        }
    }

    /** Renders the guide's values for production. */
    static Chart production(String set) throws IOException {
        return render(GUIDE.text("production"), set);
    }

    public List<JsonNode> all(String kind) {
        return objects.stream()
                .filter(one -> one.path("kind").asText().equals(kind))
                .toList();
    }

    public JsonNode first(String kind) {
        return all(kind).get(0);
    }

    /** Returns the file {@code rollcall.yaml} from the annotation of the pods. */
    public String settings() {
        return first("StatefulSet")
                .at("/spec/template/metadata/annotations/rollcall~1settings")
                .asText();
    }

    public JsonNode pod() {
        return first("StatefulSet").at("/spec/template/spec");
    }

    JsonNode container() {
        return pod().at("/containers/0");
    }
}
