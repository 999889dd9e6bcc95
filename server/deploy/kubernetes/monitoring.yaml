# Prometheus scrapes each node. The Secret has the name and the secret of a caller with the role read@*.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rollcall
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rollcall
  endpoints:
    - port: https
      scheme: https
      path: /metrics
      tlsConfig:
        # Prometheus calls the addresses of the pods, which no certificate contains.
        serverName: rollcall.registry.svc
        ca: { secret: { name: rollcall-0, key: trusted.pem } }
      basicAuth:
        username: { name: rollcall-metrics, key: username }
        password: { name: rollcall-metrics, key: password }
