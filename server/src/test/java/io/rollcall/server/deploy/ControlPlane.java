package io.rollcall.server.deploy;

import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import java.util.List;
import java.util.UUID;

/** Starts etcd, a Kubernetes API server and its controller manager on loopback. They end with the shell. */
public final class ControlPlane {
    private static final String FILES = """
            openssl genrsa -out accounts.key 2048
            echo "$TOKEN,test,test,system:masters" >tokens
            kubectl config set-cluster test --server=https://127.0.0.1:$API --certificate-authority=$PWD/tls/apiserver.crt
            kubectl config set-credentials test --token=$TOKEN
            kubectl config set-context test --cluster=test --user=test --namespace=registry
            kubectl config use-context test
            """;

    private static final String ETCD = """
            etcd --data-dir=etcd --listen-client-urls=$CLIENTS --advertise-client-urls=$CLIENTS \
              --listen-peer-urls=$PEERS --initial-advertise-peer-urls=$PEERS --initial-cluster=default=$PEERS
            exit
            """;

    private static final String API_SERVER = """
            kube-apiserver --etcd-servers=$CLIENTS --bind-address=127.0.0.1 --secure-port=$API --cert-dir=tls \
              --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --token-auth-file=tokens \
              --authorization-mode=RBAC --service-cluster-ip-range=10.96.0.0/24,fd00::/112 \
              --service-account-issuer=https://127.0.0.1:$API \
              --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key
            exit
            """;

    private static final String CONTROLLERS = """
            kube-controller-manager --kubeconfig=$KUBECONFIG --secure-port=0 --leader-elect=false \
              --controllers=statefulset,serviceaccount,disruption,endpointslice
            exit
            """;

    private ControlPlane() {}

    /** Returns when the API answers. In the shell, kubectl and Helm then know only this cluster. */
    public static void start(Shell shell, String home) {
        for (String program :
                List.of("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "helm", "openssl")) {
            Needs.program(
                    program,
                    "micromamba install -c conda-forge etcd kubernetes-server kubernetes-client kubernetes-helm openssl");
        }
        shell.environment.put("HOME", home);
        shell.environment.put("KUBECONFIG", home + "/kubeconfig");
        shell.environment.put("TOKEN", UUID.randomUUID().toString());
        shell.environment.put("API", "" + Ports.free());
        shell.environment.put("CLIENTS", "http://127.0.0.1:" + Ports.free());
        shell.environment.put("PEERS", "http://127.0.0.1:" + Ports.free());
        shell.run(FILES);
        shell.start(ETCD);
        shell.start(API_SERVER);
        Eventually.until(
                "the API server is ready",
                () -> shell.start("test -f tls/apiserver.crt && kubectl get --raw /readyz")
                                .awaitEnd(Eventually.PATIENCE)
                        == 0);
        shell.start(CONTROLLERS);
    }
}
