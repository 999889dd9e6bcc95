package io.rollcall.server.deploy.kubernetes;

import io.rollcall.server.deploy.Chart;

/** A trial installation of the current chart and image, in a Kubernetes namespace of its own. */
final class Trial {
    private static final String VALUES = "trial: true\nimage: {tag: new}\n";

    private final KubernetesCluster cluster;
    private final String namespace;

    Trial(KubernetesCluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
        cluster.unpack("new");
        cluster.run("kubectl create namespace " + namespace);
    }

    String url() {
        return "http://rollcall." + namespace + ".svc:8761";
    }

    /** Installs or upgrades with the guide's {@code pods.yaml}. The given values override that file. */
    void installWithHelm(String values) {
        cluster.write("values.yaml", VALUES);
        cluster.write("pods.yaml", MovedService.GUIDE.text("values"));
        cluster.write("more.yaml", values);
        run(MovedService.GUIDE.text("upgrade").replace("pods.yaml", "pods.yaml -f more.yaml --install"));
    }

    void installWithKubectl(String values) {
        cluster.write("values.yaml", VALUES + values);
        run(Chart.GUIDE.text("apply"));
    }

    /** Runs commands of the manual against this installation. */
    String run(String script) {
        return cluster.run("export ROLLCALL_AT=" + url() + "\n" + script.replace("-n registry", "-n " + namespace));
    }

    /** Waits until the answer contains a pattern of grep. */
    void await(String path, String pattern) {
        cluster.await(grep(path, pattern));
    }

    /** Returns the value of a metric that has one series. */
    double metric(String name) {
        return Double.parseDouble(
                cluster.run(grep("/metrics", "^" + name + ".*")).replaceFirst(".* ", ""));
    }

    private String grep(String path, String pattern) {
        return "curl -sf " + url() + path + " | grep -o '" + pattern + "'";
    }
}
