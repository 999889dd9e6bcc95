apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rollcall
spec:
  serviceName: rollcall-nodes
  replicas: 3
  # The first start of the Raft group needs all its members.
  podManagementPolicy: Parallel
  # Time for clients to return to a new pod, before the next one stops.
  minReadySeconds: 30
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: rollcall
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rollcall
    spec:
      # The pause of preStop, twice shutdown.grace, and 40 s for the log of persistent entries.
      terminationGracePeriodSeconds: 70
      automountServiceAccountToken: false
      # Its variables for the Service rollcall look like settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: rollcall } }
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: rollcall } }
      containers:
        - name: rollcall
          image: rollcall
          # Each pod runs in the directory that rollcall init has written for it.
          command: [bash, -c, 'cd "$HOSTNAME" && exec rollcall serve --config rollcall.yaml']
          # Settings of all nodes, in addition to the files of rollcall init.
          env:
            - name: HOSTNAME
              valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } }
            # Commands in the pod use this variable and ROLLCALL_TRUSTED_FILE.
            - name: ROLLCALL_AT
              value: https://$(HOSTNAME).rollcall-nodes.$(POD_NAMESPACE).svc:8761
            # A restarted node waits until the others find its new address. DNS answers may be cached for 30 s.
            - name: ROLLCALL_SYNC_TIMEOUT
              value: 40s
            - name: ROLLCALL_TRUSTED_FILE
              value: /etc/rollcall/$(HOSTNAME)/trusted.pem
          ports:
            - name: https
              containerPort: 8761
            - name: raft
              containerPort: 9761
          # The port answers these two paths without TLS, too.
          startupProbe:
            httpGet: { path: /health/live, port: https }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /health/live, port: https }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: https }
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              # Meanwhile, the Services stop sending clients here.
              exec:
                command: [sleep, "10"]
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            # The heap takes up to 60 %. A CPU limit would pause the node, and make it lose elections.
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /var/lib/rollcall }
            - { name: tmp, mountPath: /tmp }
            - { name: rollcall-0, mountPath: /etc/rollcall/rollcall-0, readOnly: true }
            - { name: rollcall-1, mountPath: /etc/rollcall/rollcall-1, readOnly: true }
            - { name: rollcall-2, mountPath: /etc/rollcall/rollcall-2, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: {}
        - name: rollcall-0
          secret: { secretName: rollcall-0, defaultMode: 0440 }
        - name: rollcall-1
          secret: { secretName: rollcall-1, defaultMode: 0440 }
        - name: rollcall-2
          secret: { secretName: rollcall-2, defaultMode: 0440 }
  volumeClaimTemplates:
    # The API server adds apiVersion and kind, which Argo CD would show as drift.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 4Gi
