# Tests of single alerts in deploy/prometheus-rules.yml: promtool test rules prometheus-rules-test.yml
rule_files:
  - ../../../deploy/prometheus-rules.yml

evaluation_interval: 15s

tests:
  - name: a killed node is down, which explains its peer's broken link
    interval: 15s
    input_series:
      - { series: 'up{job="rollcall", instance="a:8761"}', values: '1x4 0x40' }
      - { series: 'up{job="rollcall", instance="b:8761"}', values: '1x60' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b:8761", peer="http://a:8761"}', values: '1x4 0x40' }
    alert_rule_test:
      - { eval_time: 1m, alertname: RollcallDown, exp_alerts: [] }
      - eval_time: 3m
        alertname: RollcallDown
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 does not respond to Prometheus
              runbook: docs/runbook.md#a-node-is-down
      - { eval_time: 5m, alertname: RollcallLinkDown, exp_alerts: [] }

  - name: a start within two minutes is no alert
    interval: 15s
    input_series:
      - { series: 'registry_ready{job="rollcall", instance="a:8761"}', values: '0x6 1x40' }
      - { series: 'registry_ready{job="rollcall", instance="b:8761"}', values: '0x60' }
    alert_rule_test:
      - { eval_time: 1m30s, alertname: RollcallNotReady, exp_alerts: [] }
      - eval_time: 3m
        alertname: RollcallNotReady
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, instance: "b:8761" }
            exp_annotations:
              summary: b:8761 accepts no clients
              runbook: docs/runbook.md#a-node-does-not-get-ready

  - name: a peer that answers and lacks writes lags, one that is gone does not
    interval: 15s
    input_series:
      - { series: 'registry_replication_lag_seconds{job="rollcall", instance="a:8761", peer="http://b:8761"}', values: '0+15x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a:8761", peer="http://b:8761"}', values: '1x20' }
      - { series: 'registry_replication_lag_seconds{job="rollcall", instance="a:8761", peer="http://c:8761"}', values: '0+15x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a:8761", peer="http://c:8761"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 1m, alertname: RollcallReplicationLag, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollcallReplicationLag
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", peer: "http://b:8761" }
            exp_annotations:
              summary: http://b:8761 lacks writes of a:8761, although it responds
              runbook: docs/runbook.md#nodes-show-different-lists

  - name: lists do not differ by the copy of a remote
    interval: 1m
    input_series:
      - { series: 'registry_instances{job="rollcall", instance="a", mode="ephemeral", status="UP"}', values: '100x9' }
      - { series: 'registry_instances{job="rollcall", instance="b", mode="ephemeral", status="UP"}', values: '40x9' }
      - { series: 'registry_remote_instances{job="rollcall", instance="a", remote="west"}', values: '60x9' }
    alert_rule_test:
      - { eval_time: 7m, alertname: RollcallListsDiffer, exp_alerts: [] }

  - name: lists differ if one lacks a twentieth for five minutes
    interval: 15s
    input_series:
      - { series: 'registry_instances{job="rollcall", instance="a:8761", mode="ephemeral", status="UP"}', values: '90x60' }
      - { series: 'registry_instances{job="rollcall", instance="a:8761", mode="persistent", status="UP"}', values: '10x60' }
      - { series: 'registry_instances{job="rollcall", instance="b:8761", mode="ephemeral", status="UP"}', values: '86x28 84x32' }
      - { series: 'registry_instances{job="rollcall", instance="b:8761", mode="persistent", status="UP"}', values: '10x60' }
      - { series: 'registry_instances{job="other-rollcall", instance="c:8761", mode="ephemeral", status="UP"}', values: '5x60' }
    alert_rule_test:
      - { eval_time: 7m, alertname: RollcallListsDiffer, exp_alerts: [] }
      - eval_time: 13m
        alertname: RollcallListsDiffer
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall }
            exp_annotations:
              summary: The nodes of rollcall list different numbers of instances
              runbook: docs/runbook.md#nodes-show-different-lists

  - name: self-preservation
    interval: 15s
    input_series:
      - { series: 'registry_protection_active{job="rollcall", instance="a:8761"}', values: '1x20' }
      - { series: 'registry_protection_active{job="rollcall", instance="b:8761"}', values: '0x20' }
    alert_rule_test:
      - eval_time: 2m
        alertname: RollcallSelfPreservation
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 keeps instances listed that no longer renew
              runbook: docs/runbook.md#an-instance-stays-after-its-death

  - name: deliveries to watchers that take longer than a second
    interval: 15s
    input_series:
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="a:8761", le="1"}', values: '0x60' }
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="a:8761", le="2.5"}', values: '0+10x60' }
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="a:8761", le="+Inf"}', values: '0+10x60' }
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="b:8761", le="1"}', values: '0+10x60' }
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="b:8761", le="2.5"}', values: '0+10x60' }
      - { series: 'registry_watch_delivery_seconds_bucket{job="rollcall", instance="b:8761", le="+Inf"}', values: '0+10x60' }
    alert_rule_test:
      - eval_time: 10m
        alertname: RollcallWatchersLate
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: Clients that watch a:8761 learn of changes late
              runbook: docs/runbook.md#clients-learn-of-changes-late

  - name: refusals with 5xx, not those with 4xx
    interval: 15s
    input_series:
      - { series: 'registry_requests_seconds_count{job="rollcall", instance="a:8761", op="GET /{base}/apps", code="503", source="client"}', values: '0+15x60' }
      - { series: 'registry_requests_seconds_count{job="rollcall", instance="b:8761", op="GET /{base}/apps", code="404", source="client"}', values: '0+15x60' }
    alert_rule_test:
      - eval_time: 10m
        alertname: RollcallServerErrors
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", op: "GET /{base}/apps" }
            exp_annotations:
              summary: a:8761 rejects GET /{base}/apps with 5xx
              runbook: docs/runbook.md#clients-get-429-503-or-507

  - name: a full node alerts at once, until the refusals have ended; a body that is too large does not
    interval: 15s
    input_series:
      - { series: 'registry_limit_hits_total{job="rollcall", instance="a:8761", limit="instances"}', values: '0x4 3x60' }
      - { series: 'registry_limit_hits_total{job="rollcall", instance="a:8761", limit="connections"}', values: '7x60' }
      - { series: 'registry_limit_hits_total{job="rollcall", instance="a:8761", limit="document-kib"}', values: '0x4 3x60' }
    alert_rule_test:
      - eval_time: 2m
        alertname: RollcallLimitHit
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", limit: instances }
            exp_annotations:
              summary: a:8761 has reached its limit of instances
              runbook: docs/runbook.md#clients-get-429-503-or-507
      - { eval_time: 10m, alertname: RollcallLimitHit, exp_alerts: [] }

  - name: a member without a leader, unless it sleeps
    interval: 15s
    input_series:
      - { series: 'registry_raft_has_leader{job="rollcall", instance="a:8761"}', values: '0x20' }
      - { series: 'registry_raft_state{job="rollcall", instance="a:8761", state="RUNNING"}', values: '1x20' }
      - { series: 'registry_raft_has_leader{job="rollcall", instance="b:8761"}', values: '0x20' }
      - { series: 'registry_raft_state{job="rollcall", instance="b:8761", state="ASLEEP"}', values: '1x20' }
    alert_rule_test:
      - eval_time: 1m
        alertname: RollcallRaftWithoutLeader
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 knows no leader, so persistent entries cannot change
              runbook: docs/runbook.md#persistent-writes-fail

  - name: members that differ, and one that stays behind while another catches up
    interval: 15s
    input_series:
      - { series: 'registry_raft_entries_differ{job="rollcall", instance="a:8761"}', values: '1x30' }
      - { series: 'registry_raft_entries_differ{job="rollcall", instance="b:8761"}', values: '0x30' }
      - { series: 'registry_raft_stale{job="rollcall", instance="a:8761"}', values: '1x30' }
      - { series: 'registry_raft_stale{job="rollcall", instance="b:8761"}', values: '1x10 0x19' }
    alert_rule_test:
      - eval_time: 1m
        alertname: RollcallRaftEntriesDiffer
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: The persistent entries of a:8761 differ from those of another member
              runbook: docs/runbook.md#members-have-different-or-old-entries
      - eval_time: 6m
        alertname: RollcallRaftStale
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 may show old persistent entries
              runbook: docs/runbook.md#members-have-different-or-old-entries

  - name: a stopped member and a disk that is nearly full
    interval: 15s
    input_series:
      - { series: 'registry_raft_state{job="rollcall", instance="a:8761", state="FAILED"}', values: '1x20' }
      - { series: 'registry_raft_state{job="rollcall", instance="a:8761", state="RUNNING"}', values: '0x20' }
      - { series: 'registry_raft_disk_free_bytes{job="rollcall", instance="a:8761"}', values: '150x20' }
      - { series: 'registry_raft_disk_least_bytes{job="rollcall", instance="a:8761"}', values: '100x20' }
      - { series: 'registry_raft_disk_free_bytes{job="rollcall", instance="b:8761"}', values: '250x20' }
      - { series: 'registry_raft_disk_least_bytes{job="rollcall", instance="b:8761"}', values: '100x20' }
    alert_rule_test:
      - eval_time: 2m
        alertname: RollcallRaftStopped
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, instance: "a:8761", state: FAILED }
            exp_annotations:
              summary: The Raft member of a:8761 is FAILED
              runbook: docs/runbook.md#persistent-writes-fail
      - eval_time: 2m
        alertname: RollcallRaftDiskNearlyFull
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 will soon reject persistent writes
              runbook: docs/runbook.md#persistent-writes-fail

  - name: a heap that stays full, not one that collections empty
    interval: 15s
    input_series:
      - { series: 'jvm_memory_used_bytes{job="rollcall", instance="a:8761", area="heap"}', values: '90x60' }
      - { series: 'jvm_memory_max_bytes{job="rollcall", instance="a:8761", area="heap"}', values: '100x60' }
      - { series: 'jvm_memory_used_bytes{job="rollcall", instance="b:8761", area="heap"}', values: '95x10 20x5 95x45' }
      - { series: 'jvm_memory_max_bytes{job="rollcall", instance="b:8761", area="heap"}', values: '100x60' }
    alert_rule_test:
      - eval_time: 10m
        alertname: RollcallHeapNearlyFull
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: Garbage collections no longer free memory of a:8761
              runbook: docs/runbook.md#memory-is-high

  - name: a registry that nears its share of the heap, beside a cache that may be full
    interval: 1m
    input_series:
      - { series: 'registry_heap_share_used_bytes{job="rollcall", instance="a:8761", share="registry"}', values: '85x10' }
      - { series: 'registry_heap_share_capacity_bytes{job="rollcall", instance="a:8761", share="registry"}', values: '100x10' }
      - { series: 'registry_heap_share_used_bytes{job="rollcall", instance="a:8761", share="cached_answers"}', values: '10x10' }
      - { series: 'registry_heap_share_capacity_bytes{job="rollcall", instance="a:8761", share="cached_answers"}', values: '10x10' }
      - { series: 'registry_heap_share_used_bytes{job="rollcall", instance="b:8761", share="registry"}', values: '75x10' }
      - { series: 'registry_heap_share_capacity_bytes{job="rollcall", instance="b:8761", share="registry"}', values: '100x10' }
    alert_rule_test:
      - eval_time: 6m
        alertname: RollcallHeapBudgetNearlyUsedUp
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", share: registry }
            exp_annotations:
              summary: The heap budget of a:8761 has little room left in its share registry
              runbook: docs/runbook.md#the-heap-budget-is-nearly-used-up

  - name: a certificate that ends within two weeks
    interval: 15s
    input_series:
      - { series: 'registry_tls_certificate_expiry_seconds{job="rollcall", instance="a:8761", use="server"}', values: '1000000x4' }
      - { series: 'registry_tls_certificate_expiry_seconds{job="rollcall", instance="b:8761", use="server"}', values: '2000000x4' }
      - { series: 'registry_tls_certificate_expiry_seconds{job="rollcall", instance="short-lived:8761", use="server"}', values: '400000x4' }
      - { series: 'registry_tls_warnings{job="rollcall", instance="a:8761"}', values: '1x4' }
      - { series: 'registry_tls_warnings{job="rollcall", instance="b:8761"}', values: '1x4' }
      - { series: 'registry_tls_warnings{job="rollcall", instance="short-lived:8761"}', values: '0x4' }
    alert_rule_test:
      - eval_time: 1m
        alertname: RollcallCertificateEnds
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", use: server }
            exp_annotations:
              summary: The certificate of a:8761 ends within two weeks
              runbook: docs/runbook.md#a-certificate-ends

  - name: an access file with an error
    interval: 15s
    input_series:
      - { series: 'registry_access_file_error{job="rollcall", instance="a:8761"}', values: '1x8' }
      - { series: 'registry_access_file_error{job="rollcall", instance="b:8761"}', values: '1 0x7' }
    alert_rule_test:
      - eval_time: 2m
        alertname: RollcallAccessFileError
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761" }
            exp_annotations:
              summary: a:8761 has an error in its access file
              runbook: docs/runbook.md#the-access-file-has-an-error

  - name: one issuer stays down, and another fails once
    interval: 1m
    input_series:
      - { series: 'registry_issuer_up{job="rollcall", instance="a:8761", issuer="kube"}', values: '0x5' }
      - { series: 'registry_issuer_up{job="rollcall", instance="a:8761", issuer="company"}', values: '1 1 0 1 1' }
    alert_rule_test:
      - { eval_time: 1m45s, alertname: RollcallIssuerDown, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollcallIssuerDown
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", issuer: kube }
            exp_annotations:
              summary: a:8761 cannot fetch the keys of issuer kube
              runbook: docs/runbook.md#an-issuer-is-down

  - name: one of two remotes is nearly too large
    interval: 1m
    input_series:
      - { series: 'registry_remote_heap_used_bytes{job="rollcall", instance="a:8761", remote="west"}', values: '81x8' }
      - { series: 'registry_remote_heap_capacity_bytes{job="rollcall", instance="a:8761", remote="west"}', values: '100x8' }
      - { series: 'registry_remote_heap_used_bytes{job="rollcall", instance="a:8761", remote="north"}', values: '79x8' }
      - { series: 'registry_remote_heap_capacity_bytes{job="rollcall", instance="a:8761", remote="north"}', values: '100x8' }
    alert_rule_test:
      - eval_time: 6m
        alertname: RollcallRemoteNearlyTooLarge
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", remote: west }
            exp_annotations:
              summary: a:8761 has little heap left for the copy of remote west
              runbook: docs/runbook.md#a-remote-is-nearly-too-large

  - name: a remote that cannot be read
    interval: 15s
    input_series:
      - { series: 'registry_remote_up{job="rollcall", instance="a:8761", remote="west"}', values: '0x8' }
      - { series: 'registry_remote_up{job="rollcall", instance="b:8761", remote="west"}', values: '0 1x7' }
    alert_rule_test:
      - eval_time: 2m
        alertname: RollcallRemoteUnreadable
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: "a:8761", remote: west }
            exp_annotations:
              summary: a:8761 has no current copy of remote west
              runbook: docs/runbook.md#a-remote-cannot-be-read

  - name: only a joined remote that no node can read is critical
    interval: 1m
    input_series:
      - { series: 'registry_remote_up{job="rollcall", instance="a", remote="pods"}', values: '0x9' }
      - { series: 'registry_remote_age_seconds{job="rollcall", instance="a", remote="pods"}', values: '0+60x9' }
      - { series: 'registry_remote_joined_keep_seconds{job="rollcall", instance="a", remote="pods"}', values: '86400x9' }
      - { series: 'registry_remote_up{job="rollcall", instance="b", remote="pods"}', values: '0x9' }
      - { series: 'registry_remote_age_seconds{job="rollcall", instance="b", remote="pods"}', values: '0+60x9' }
      - { series: 'registry_remote_joined_keep_seconds{job="rollcall", instance="b", remote="pods"}', values: '86400x9' }
      - { series: 'registry_remote_up{job="rollcall", instance="a", remote="from-peer"}', values: '0x9' }
      - { series: 'registry_remote_age_seconds{job="rollcall", instance="a", remote="from-peer"}', values: '5x9' }
      - { series: 'registry_remote_joined_keep_seconds{job="rollcall", instance="a", remote="from-peer"}', values: '86400x9' }
      - { series: 'registry_remote_up{job="rollcall", instance="a", remote="not-joined"}', values: '0x9' }
      - { series: 'registry_remote_age_seconds{job="rollcall", instance="a", remote="not-joined"}', values: '0+60x9' }
    alert_rule_test:
      - { eval_time: 4m, alertname: RollcallJoinedCopyExpires, exp_alerts: [] }
      - eval_time: 5m
        alertname: RollcallJoinedCopyExpires
        exp_alerts: &expires
          - exp_labels: { severity: critical, job: rollcall, remote: pods }
            exp_annotations:
              summary: rollcall cannot read the joined remote pods, and drops its instances after remotes-keep
              runbook: docs/runbook.md#a-joined-copy-expires

  - name: a short remotes-keep raises the alert sooner
    interval: 1m
    input_series:
      - { series: 'registry_remote_up{job="rollcall", instance="a", remote="pods"}', values: '0x9' }
      - { series: 'registry_remote_age_seconds{job="rollcall", instance="a", remote="pods"}', values: '0+60x9' }
      - { series: 'registry_remote_joined_keep_seconds{job="rollcall", instance="a", remote="pods"}', values: '240x9' }
    alert_rule_test:
      - { eval_time: 1m, alertname: RollcallJoinedCopyExpires, exp_alerts: [] }
      - { eval_time: 2m, alertname: RollcallJoinedCopyExpires, exp_alerts: *expires }

  - name: a joined remote was never read
    interval: 1m
    input_series:
      - { series: 'registry_remote_up{job="rollcall", instance="a", remote="pods"}', values: '0x9' }
      - { series: 'registry_remote_joined_keep_seconds{job="rollcall", instance="a", remote="pods"}', values: '900x9' }
    alert_rule_test:
      - { eval_time: 0m, alertname: RollcallJoinedCopyExpires, exp_alerts: [] }
      - { eval_time: 1m, alertname: RollcallJoinedCopyExpires, exp_alerts: *expires }

  - name: an application has crashed
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '0x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="b", registry_namespace="prod", application="PAY"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: RollcallApplicationUnavailable, exp_alerts: [] }
      - eval_time: 1m
        alertname: RollcallApplicationUnavailable
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall, registry_namespace: prod, application: PAY }
            exp_annotations:
              summary: PAY in prod has no healthy instance
              description: &advice >-
                If it need not run, use "rollcall retire". The settings outages.required and outages.optional say which
                applications must run.
              runbook: docs/runbook.md#an-application-is-unavailable

  - name: a crash that a node finds at once raises no alert if the process is back within a minute
    interval: 15s
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x3 stale' }
      - { series: 'registry_application_held_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '1x3 stale' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '0x3 1x9' }
    promql_expr_test:
      - expr: sum by (alertstate) (count_over_time(ALERTS{severity="critical"}[5m]))
        eval_time: 3m
        exp_samples: [{ labels: '{alertstate="pending"}', value: 4 }]

  - name: a stop and a loop of starts warn, but neither a restart, a retirement nor a critical outage
    interval: 30s
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="stopped"}', values: '1x12' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '0x12' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="LOOP", verdict="unavailable"}', values: '1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="LOOP"}', values: '0 1 0 1 0 1 0 1 0 1 0 1 0' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="BACK", verdict="stopped"}', values: '1x3 stale' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="BACK"}', values: '0x3 1x9' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="RETIRED", verdict="stopped"}', values: '1x9 stale' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="RETIRED"}', values: '0x9 stale' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="DEAD", verdict="unavailable"}', values: '1x12' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="DEAD"}', values: '0x12' }
    alert_rule_test:
      - { eval_time: 4m45s, alertname: RollcallApplicationStopped, exp_alerts: [] }
      - eval_time: 5m
        alertname: RollcallApplicationStopped
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, registry_namespace: prod, application: PAY }
            exp_annotations:
              summary: PAY in prod has stopped
              description: *advice
              runbook: docs/runbook.md#an-application-has-stopped
          - exp_labels: { severity: warning, job: rollcall, registry_namespace: prod, application: LOOP }
            exp_annotations:
              summary: LOOP in prod has stopped
              description: *advice
              runbook: docs/runbook.md#an-application-has-stopped

  - name: an application flaps, with another verdict in between
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="flapping"}', values: '1 stale 1 1' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="PAY", verdict="flapping"}', values: '1 stale 1 1' }
      - { series: 'registry_ready{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="c"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 2m45s, alertname: RollcallApplicationFlapping, exp_alerts: [] }
      - eval_time: 3m
        alertname: RollcallApplicationFlapping
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, registry_namespace: prod, application: PAY }
            exp_annotations:
              summary: Instances of PAY in prod keep failing and returning
              runbook: docs/runbook.md#an-application-is-flapping

  - name: an application is served from a fallback
    interval: 1m
    input_series:
      - { series: 'registry_application_failover{job="rollcall", instance="a", registry_namespace="prod", application="PAY", origin="west"}', values: '1x20' }
      - { series: 'registry_application_failover{job="rollcall", instance="b", registry_namespace="prod", application="PAY", origin="west"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 4m45s, alertname: RollcallFailover, exp_alerts: [] }
      - eval_time: 5m
        alertname: RollcallFailover
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, registry_namespace: prod, application: PAY, origin: west }
            exp_annotations:
              summary: PAY in prod is served from west
              runbook: docs/runbook.md#an-application-is-served-from-a-fallback

  - name: two running nodes do not reach each other
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '0x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 1m45s, alertname: RollcallLinkDown, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollcallLinkDown
        exp_alerts:
          - exp_labels: { severity: critical, job: rollcall }
            exp_annotations:
              summary: Some nodes of rollcall do not reach each other
              runbook: docs/runbook.md#nodes-do-not-reach-each-other

  - name: two of three nodes do not reach a Eureka server
    interval: 1m
    input_series:
      - { series: 'registry_eureka_link_up{job="rollcall", instance="a", peer="old"}', values: '0x20' }
      - { series: 'registry_eureka_link_up{job="rollcall", instance="b", peer="old"}', values: '0x20' }
      - { series: 'registry_eureka_link_up{job="rollcall", instance="c", peer="old"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 1m45s, alertname: RollcallEurekaLinkDown, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollcallEurekaLinkDown
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, peer: old }
            exp_annotations:
              summary: The Eureka server old misses changes of rollcall
              runbook: docs/runbook.md#the-link-to-eureka-is-broken

  - name: nodes work with the last known addresses
    interval: 1m
    input_series:
      - { series: 'registry_unresolved_hosts{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'registry_unresolved_hosts{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 9m, alertname: RollcallDnsFails, exp_alerts: [] }
      - eval_time: 10m
        alertname: RollcallDnsFails
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall }
            exp_annotations:
              summary: DNS does not resolve some host names for rollcall
              runbook: docs/runbook.md#dns-fails

  - name: a log stays blocked
    interval: 1m
    input_series:
      - { series: 'registry_log_blocked{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'registry_log_blocked{job="rollcall", instance="b"}', values: '1 0x19' }
    alert_rule_test:
      - { eval_time: 1m45s, alertname: RollcallLogBlocked, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollcallLogBlocked
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, instance: a }
            exp_annotations:
              summary: a cannot write its log
              runbook: docs/runbook.md#the-log-is-blocked

  - name: a maintenance rule gets old at two nodes, and short ones follow each other
    interval: 1m
    input_series:
      - { series: 'registry_maintenance_age_seconds{job="rollcall", instance="a", registry_namespace="public"}', values: '21000+60x40' }
      - { series: 'registry_maintenance_age_seconds{job="rollcall", instance="b", registry_namespace="public"}', values: '21000+60x40' }
      - { series: 'registry_maintenance_age_seconds{job="rollcall", instance="a", registry_namespace="dev"}', values: '600x40' }
    alert_rule_test:
      - { eval_time: 25m, alertname: RollcallMaintenanceForgotten, exp_alerts: [] }
      - eval_time: 27m
        alertname: RollcallMaintenanceForgotten
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, registry_namespace: public }
            exp_annotations:
              summary: A maintenance rule in public has kept instances out for more than 6 hours
              runbook: docs/runbook.md#a-maintenance-rule-was-forgotten

  - name: settings differ at all nodes, and a changed file is applied in time
    interval: 1m
    input_series:
      - { series: 'registry_settings_not_in_effect{job="rollcall", instance="a", cause="differs"}', values: '1x20' }
      - { series: 'registry_settings_not_in_effect{job="rollcall", instance="b", cause="differs"}', values: '1x20' }
      - { series: 'registry_settings_not_in_effect{job="rollcall", instance="a", cause="changed_file"}', values: '1x10 0x10' }
    alert_rule_test:
      - { eval_time: 14m, alertname: RollcallSettingNotInEffect, exp_alerts: [] }
      - eval_time: 15m
        alertname: RollcallSettingNotInEffect
        exp_alerts:
          - exp_labels: { severity: warning, job: rollcall, cause: differs }
            exp_annotations:
              summary: "A setting or health check of rollcall has no effect: differs"
              runbook: docs/runbook.md#a-setting-has-no-effect
