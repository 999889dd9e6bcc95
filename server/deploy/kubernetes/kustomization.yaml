# Three secured nodes. docs/kubernetes.md has the commands that write their secrets.
# The certificates contain the namespace.
namespace: registry
images:
  - name: rollcall
    newName: registry.example.org/rollcall
    newTag: 0.9.0
resources:
  - services.yaml
  - statefulset.yaml
  - policies.yaml
  # Needs the settings dns.* in statefulset.yaml.
  #- dns.yaml
  # Needs the Prometheus Operator.
  #- monitoring.yaml
