# docs/kubernetes.md has the commands that install this chart.
image:
  repository: registry.example.org/rollcall
  # Empty for the version of the chart.
  tag: ""
  pullPolicy: ""
# One node without TLS, logins or a lasting volume, which only the Kubernetes cluster reaches.
trial: false
# Also called replicaCount. Change it by one at a time, with `rollcall raft add` or `raft remove`.
replicas: 3

# The certificate comes from cert-manager, from tls.existingSecret, or else from the Secrets of secretPrefix.
certManager:
  enabled: false
  # Such as { kind: ClusterIssuer, name: company }. It must write ca.crt. Empty for a CA of this installation.
  issuerRef: {}
  # Names beside those of the Service and the pods.
  dnsNames: []
tls:
  # A Secret with tls.key, tls.crt and ca.crt.
  existingSecret: ""
  # Another such Secret for the Raft port, if others can get a certificate for the nodes' names from your CA.
  raftSecret: ""
  # A Secret whose ca.crt signs the certificates with which clients log in.
  clientCaSecret: ""
# With certManager or tls: the file that `rollcall access add` writes.
access:
  existingSecret: ""
  key: access
# With certManager or tls: at least 32 random characters.
clusterSecret:
  existingSecret: ""
  key: cluster-secret
# Without them: the Secret of pod N is this prefix with N, and holds a directory of `rollcall init`.
secretPrefix: rollcall-
# Trusts the service accounts of this Kubernetes cluster, as the issuer kube. Other issuers go into settings.issuers.
kubernetesIssuer:
  enabled: false
  # The field issuer of `kubectl get --raw /.well-known/openid-configuration`.
  url: https://kubernetes.default.svc.cluster.local
  audience: rollcall
  # Such as 1h: how long expired tokens keep their instances alive. Empty for no grace.
  grace: ""
# Lists the pods of Kubernetes Services as instances. See docs/kubernetes-services.md.
kubernetesRemote:
  # The name of the remote, such as pods, for settings.fallback. If it is empty, the chart only grants the rights.
  name: ""
  # Existing namespaces, or "*" for all. The nodes may list their Services and EndpointSlices.
  # Needs serviceAccount.create or serviceAccount.name.
  namespaces: []
  # Such as rollcall=true. A Service must match all of them.
  labels: []
  # Gives the pods to other regions and to `rollcall export`. Their callers must be able to reach the pods.
  shared: false
  # Empty for the addresses of pods, or external for load balancers and node ports.
  addresses: ""
  # With external: the hosts at which callers reach node ports.
  nodeHosts: []

# Empty for 60 % of the memory limit. The chart lowers a size, such as 2g, that leaves too little of that limit.
heap: ""
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  # A CPU limit would pause the node, and make it lose elections.
  limits:
    memory: 1Gi
# Kubernetes refuses to change these after the installation.
storage:
  size: 4Gi
  className: ""
# RollingUpdate, or OnDelete for the script deploy/kubernetes/rollout.
updateStrategy: RollingUpdate
minReadySeconds: 30
# Raise it by twice an increase of the setting shutdown.grace.
terminationGracePeriodSeconds: 70

# Settings of all nodes, as in rollcall.yaml. A change replaces the pods.
settings: {}
# Variables by name: a text, a number, a boolean, or a map with valueFrom.
env:
  # A restarted node waits until the others find its new address. DNS answers may be cached for 30 s.
  ROLLCALL_SYNC_TIMEOUT: 40s
envFrom: []

nacos:
  enabled: false
  # gRPC listens 1000 above it.
  port: 8848
dns:
  enabled: false
  port: 8600
  # The networks that DNS answers, such as 10.244.0.0/16.
  allow: ""
# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  # A Secret with the username and password of a login with the role read@*.
  secret: rollcall-metrics
  labels: {}
# The alerts of prometheus-rules.yml, for the Prometheus Operator.
prometheusRule:
  enabled: false
  labels: {}
networkPolicy:
  enabled: true
  # Who may call the APIs, including Prometheus. The default is every pod of the Kubernetes cluster.
  clients:
    - namespaceSelector: {}
service:
  # Clients from outside also need an ipBlock in networkPolicy.clients.
  type: ClusterIP
  port: 8761
  annotations: {}
# The controller must call the nodes with HTTPS. The chart tells only ingress-nginx so.
ingress:
  enabled: false
  className: ""
  annotations: {}
  # Each has a host, and optionally paths with path and pathType.
  hosts: []
  tls: []
# For the Gateway API. Add a BackendTLSPolicy, so that the gateway calls the nodes with HTTPS.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs: []
  hostnames: []
  rules: []

# Either replaces "rollcall" in names and selectors. Never change it later: the pods would get new, empty volumes.
nameOverride: ""
fullnameOverride: ""
# Labels of all objects and pods.
commonLabels: {}
serviceAccount:
  create: false
  name: ""
  annotations: {}
  # kubernetesIssuer and kubernetesRemote turn this on. Nothing else calls the Kubernetes API.
  automount: false

# Leaves out the ids of the user and the groups, which OpenShift assigns.
openshift: false
# Each field replaces that of templates/_pod.tpl.
podSecurityContext: {}
securityContext: {}
startupProbe: {}
livenessProbe: {}
readinessProbe: {}

# The pods get these as they are.
podAnnotations: {}
podLabels: {}
imagePullSecrets: []
initContainers: []
volumes: []
volumeMounts: []
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# Empty to spread the pods over zones and machines where possible.
topologySpreadConstraints: []
