# For clients. A client stays at its node, which then needs no other node to renew its lease.
apiVersion: v1
kind: Service
metadata:
  name: rollcall
spec:
  selector:
    app.kubernetes.io/name: rollcall
  sessionAffinity: ClientIP
  ports:
    - name: https
      port: 8761
      targetPort: 8761
---
# For the nodes: gives each pod a name that stays when its address changes.
apiVersion: v1
kind: Service
metadata:
  name: rollcall-nodes
  labels:
    app.kubernetes.io/name: rollcall
spec:
  selector:
    app.kubernetes.io/name: rollcall
  clusterIP: None
  # A node needs the others before it is ready.
  publishNotReadyAddresses: true
  ports:
    - name: https
      port: 8761
    - name: raft
      port: 9761
