# Alerts for Prometheus, which expect that each cluster is a scrape job of its own. The annotation runbook names a
# section of Rollcall's documentation.
groups:
  - name: rollcall
    rules:
      - alert: RollcallDown
        expr: up{job=~".*rollcall.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          runbook: docs/runbook.md#a-node-is-down

      - alert: RollcallNotReady
        expr: registry_ready == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} accepts no clients"
          runbook: docs/runbook.md#a-node-does-not-get-ready

      - alert: RollcallLinkDown
        expr: registry_replication_link_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} and its peer {{ $labels.peer }} do not reach each other"
          runbook: docs/runbook.md#nodes-do-not-reach-each-other

      - alert: RollcallReplicationLag
        expr: registry_replication_lag_seconds > 10 and registry_replication_link_up == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.peer }} lacks writes of {{ $labels.instance }}, although it answers"
          runbook: docs/runbook.md#nodes-show-different-lists

      - alert: RollcallListsDiffer
        expr: >-
          max by (job) (sum by (job, instance) (registry_instances))
          - min by (job) (sum by (job, instance) (registry_instances))
          > 0.05 * max by (job) (sum by (job, instance) (registry_instances))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The nodes of {{ $labels.job }} list different numbers of instances"
          runbook: docs/runbook.md#nodes-show-different-lists

      - alert: RollcallSelfPreservation
        expr: registry_protection_active == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps instances listed that no longer renew"
          runbook: docs/runbook.md#an-instance-stays-after-its-death

      - alert: RollcallWatchersLate
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(registry_watch_delivery_seconds_bucket[5m]))) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Clients that watch {{ $labels.instance }} learn of changes late"
          runbook: docs/runbook.md#clients-learn-of-changes-late

      - alert: RollcallServerErrors
        expr: sum by (job, instance, op) (rate(registry_requests_seconds_count{code=~"5.."}[5m])) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $labels.op }} with 5xx"
          runbook: docs/runbook.md#clients-get-429-503-or-507

      - alert: RollcallLimitHit
        expr: increase(registry_limit_hits_total{limit=~"instances|queue|(connections|watchers).*"}[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has reached its limit of {{ $labels.limit }}"
          runbook: docs/runbook.md#clients-get-429-503-or-507

      - alert: RollcallRaftWithoutLeader
        expr: registry_raft_has_leader == 0 and on (job, instance) registry_raft_state{state="RUNNING"} == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} knows no leader, so persistent entries cannot change"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallRaftStopped
        expr: registry_raft_state{state=~"FAILED|STALLED"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The Raft member of {{ $labels.instance }} is {{ $labels.state }}"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallRaftEntriesDiffer
        expr: registry_raft_entries_differ == 1
        labels: { severity: critical }
        annotations:
          summary: "The persistent entries of {{ $labels.instance }} differ from those of another member"
          runbook: docs/runbook.md#members-have-different-or-old-entries

      - alert: RollcallRaftStale
        expr: registry_raft_stale == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} may show old persistent entries"
          runbook: docs/runbook.md#members-have-different-or-old-entries

      - alert: RollcallRaftDiskNearlyFull
        expr: registry_raft_disk_free_bytes < 2 * registry_raft_disk_least_bytes
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} will soon refuse persistent writes"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallHeapNearlyFull
        expr: >-
          min_over_time((sum by (job, instance) (jvm_memory_used_bytes{area="heap"})
          / sum by (job, instance) (jvm_memory_max_bytes{area="heap"}))[10m:1m]) > 0.85
        labels: { severity: warning }
        annotations:
          summary: "Garbage collections no longer free memory of {{ $labels.instance }}"
          runbook: docs/runbook.md#memory-is-high

      - alert: RollcallHeapBudgetNearlyUsedUp
        expr: >-
          registry_heap_share_used_bytes{share=~"registry|connections"}
          / registry_heap_share_capacity_bytes > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The heap budget of {{ $labels.instance }} has little room left in its share {{ $labels.share }}"
          runbook: docs/runbook.md#the-heap-budget-is-nearly-used-up

      - alert: RollcallCertificateEnds
        # A short-lived certificate always ends within two weeks. The node warns only in its last quarter.
        expr: registry_tls_certificate_expiry_seconds < 14 * 86400 and on (job, instance) registry_tls_warnings > 0
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends within two weeks"
          runbook: docs/runbook.md#a-certificate-ends

      - alert: RollcallAccessFileError
        expr: registry_access_file_error == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} refused its access file and uses an older version"
          runbook: docs/runbook.md#the-access-file-has-an-error

      - alert: RollcallFailover
        expr: registry_failover_applications{namespace="public"} > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} serves {{ $value }} applications from {{ $labels.origin }}"
          runbook: docs/runbook.md#an-application-is-served-from-a-fallback

      - alert: RollcallRemoteUnreadable
        expr: registry_remote_up == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has no current copy of remote {{ $labels.remote }}"
          runbook: docs/runbook.md#a-remote-cannot-be-read

      - alert: RollcallRemoteNearlyTooLarge
        expr: registry_remote_heap_used_bytes / registry_remote_heap_capacity_bytes > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has little heap left for the copy of remote {{ $labels.remote }}"
          runbook: docs/runbook.md#a-remote-is-nearly-too-large
