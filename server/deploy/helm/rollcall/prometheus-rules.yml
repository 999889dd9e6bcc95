# Alerts for Prometheus. The annotation runbook names a section of Rollcall's documentation.
#
# A cluster consists of the targets with the same labels job and namespace. The job's name must contain "rollcall".
# The label namespace is that of Kubernetes, and may be missing. The registry's own is registry_namespace.
# If a target has the label application, Prometheus renames ours to exported_application. label_replace undoes that.
groups:
  - name: rollcall
    rules:
      - alert: RollcallApplicationUnavailable
        # One node's verdict is enough, because the others may have forgotten the outage. A node that sees a living instance
        # overrules it. While a node is silent, the alert waits longer for an application with held instances, because
        # Spring's client takes 3 minutes to leave such a node.
        expr: |-
          max by (job, namespace, registry_namespace, application) (label_replace(
            registry_application_verdict{job=~".*rollcall.*", verdict="unavailable"}
            unless ignoring (verdict) (
              registry_application_held_instances{job=~".*rollcall.*"}
              and on (job, namespace) (
                registry_instances_held{job=~".*rollcall.*"} > 0
                and on (job, instance) registry_protection_active{job=~".*rollcall.*"} == 0))
            or (
              registry_application_verdict{job=~".*rollcall.*", verdict="unavailable"}
              and registry_application_verdict{job=~".*rollcall.*", verdict="unavailable"} offset 3m),
            "application", "$1", "exported_application", "(.+)"))
          unless max by (job, namespace, registry_namespace, application) (label_replace(
            registry_application_up_instances{job=~".*rollcall.*"} > 0,
            "application", "$1", "exported_application", "(.+)"))
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.application }} in {{ $labels.registry_namespace }} has no healthy instance"
          description: >-
            If it need not run, use "rollcall retire". The settings outages.required and outages.optional say which
            applications must run.
          runbook: docs/runbook.md#an-application-is-unavailable

      - alert: RollcallApplicationStopped
        # The ranges cover a process that is up for a moment at each start. Such a loop can keep the critical alert from
        # firing, so "unavailable" counts here too. A retired application loses its gauge, which ends the alert at once.
        expr: |-
          max by (job, namespace, registry_namespace, application) (label_replace(
            max_over_time(registry_application_verdict{job=~".*rollcall.*", verdict=~"stopped|unavailable"}[1m])
            and ignoring (verdict) registry_application_up_instances{job=~".*rollcall.*"},
            "application", "$1", "exported_application", "(.+)"))
          unless max by (job, namespace, registry_namespace, application) (label_replace(
            min_over_time(registry_application_up_instances{job=~".*rollcall.*"}[1m]) > 0,
            "application", "$1", "exported_application", "(.+)"))
          unless on (job, namespace, registry_namespace, application)
            ALERTS{alertname="RollcallApplicationUnavailable", alertstate="firing"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} in {{ $labels.registry_namespace }} has stopped"
          description: >-
            If it need not run, use "rollcall retire". The settings outages.required and outages.optional say which
            applications must run.
          runbook: docs/runbook.md#an-application-has-stopped

      - alert: RollcallApplicationFlapping
        # Most nodes must agree, because a node with unstable links also sees instances flap. The range covers the
        # moments in which the verdict is "unavailable" instead.
        expr: |-
          count by (job, namespace, registry_namespace, application) (label_replace(
            max_over_time(registry_application_verdict{job=~".*rollcall.*", verdict="flapping"}[2m]),
            "application", "$1", "exported_application", "(.+)"))
          > on (job, namespace) group_left () count by (job, namespace) (registry_ready{job=~".*rollcall.*"}) / 2
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "Instances of {{ $labels.application }} in {{ $labels.registry_namespace }} keep failing and returning"
          runbook: docs/runbook.md#an-application-is-flapping

      - alert: RollcallFailover
        # Ignore cut-off nodes unless all nodes are cut off. The other nodes may fail to overrule them, because they
        # export series only for a limited number of applications.
        expr: |-
          max by (job, namespace, registry_namespace, application, origin) (label_replace(
            registry_application_failover{job=~".*rollcall.*"}
            unless on (job, instance) (
              registry_standing{job=~".*rollcall.*", standing="cut_off"} == 1
              and on (job, namespace) registry_standing{job=~".*rollcall.*", standing="cut_off"} == 0),
            "application", "$1", "exported_application", "(.+)"))
          unless ignoring (origin) max by (job, namespace, registry_namespace, application) (label_replace(
            registry_application_up_instances{job=~".*rollcall.*"} > 0,
            "application", "$1", "exported_application", "(.+)"))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.application }} in {{ $labels.registry_namespace }} is served from {{ $labels.origin }}"
          runbook: docs/runbook.md#an-application-is-served-from-a-fallback

      - alert: RollcallDown
        expr: up{job=~".*rollcall.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not respond to Prometheus"
          runbook: docs/runbook.md#a-node-is-down

      - alert: RollcallNotReady
        # Ignore a node that has no link to a working cluster, because RollcallLinkDown reports it.
        expr: |-
          registry_ready{job=~".*rollcall.*"} == 0
          unless on (job, instance) (
            max by (job, namespace, instance) (registry_replication_link_up{job=~".*rollcall.*"}) == 0
            and on (job, namespace) registry_ready{job=~".*rollcall.*"} == 1)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} accepts no clients"
          runbook: docs/runbook.md#a-node-does-not-get-ready

      - alert: RollcallLinkDown
        # Fires only if a node has more broken links than there are stopped nodes, which RollcallDown reports. The
        # offset requires the same link to stay down, so a rolling restart does not fire the alert.
        expr: |-
          max by (job, namespace) (count by (job, namespace, instance) (
            registry_replication_link_up{job=~".*rollcall.*"} == 0
            and registry_replication_link_up{job=~".*rollcall.*"} offset 1m == 0))
          > sum by (job, namespace) (1 - up{job=~".*rollcall.*"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Some nodes of {{ $labels.job }} do not reach each other"
          runbook: docs/runbook.md#nodes-do-not-reach-each-other

      - alert: RollcallReplicationLag
        expr: >-
          registry_replication_lag_seconds{job=~".*rollcall.*"} > 10
          and registry_replication_link_up{job=~".*rollcall.*"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.peer }} lacks writes of {{ $labels.instance }}, although it responds"
          runbook: docs/runbook.md#nodes-show-different-lists

      - alert: RollcallListsDiffer
        # Subtract the copies of remotes, because each node reads them by itself.
        expr: |-
          max by (job, namespace) (sum by (job, namespace, instance) (
            registry_instances{job=~".*rollcall.*"} or -registry_remote_instances{job=~".*rollcall.*"}))
          - min by (job, namespace) (sum by (job, namespace, instance) (
            registry_instances{job=~".*rollcall.*"} or -registry_remote_instances{job=~".*rollcall.*"}))
          > 0.05 * max by (job, namespace) (sum by (job, namespace, instance) (
            registry_instances{job=~".*rollcall.*"} or -registry_remote_instances{job=~".*rollcall.*"}))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The nodes of {{ $labels.job }} list different numbers of instances"
          runbook: docs/runbook.md#nodes-show-different-lists

      - alert: RollcallSelfPreservation
        expr: registry_protection_active{job=~".*rollcall.*"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps instances listed that no longer renew"
          runbook: docs/runbook.md#an-instance-stays-after-its-death

      - alert: RollcallWatchersLate
        expr: >-
          histogram_quantile(0.99, sum by (job, namespace, instance, le)
          (rate(registry_watch_delivery_seconds_bucket{job=~".*rollcall.*"}[5m]))) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Clients that watch {{ $labels.instance }} learn of changes late"
          runbook: docs/runbook.md#clients-learn-of-changes-late

      - alert: RollcallServerErrors
        # Ignore the 503 with which a lagging node refuses watchers that look for a better node. Other alerts report
        # that. The range is shorter than the `for` duration, so refusals during startup raise no alert.
        expr: |-
          sum by (job, namespace, instance, op) (
            rate(registry_requests_seconds_count{job=~".*rollcall.*", code=~"5.."}[3m])
            unless (
              registry_requests_seconds_count{job=~".*rollcall.*", code="503", op=~"GET /api/v1/watch.*"}
              and on (job, instance) registry_standing{job=~".*rollcall.*", standing="current"} == 0)
          ) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} rejects {{ $labels.op }} with 5xx"
          runbook: docs/runbook.md#clients-get-429-503-or-507

      - alert: RollcallLimitHit
        expr: |-
          increase(registry_limit_hits_total{job=~".*rollcall.*", limit=~"namespaces|queue|(instances|connections|watchers).*"}[5m]) > 0
          or label_replace(
            increase(registry_heap_refusals_total{job=~".*rollcall.*", share="registry"}[5m]) > 0,
            "limit", "heap", "", "")
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has reached its limit of {{ $labels.limit }}"
          runbook: docs/runbook.md#clients-get-429-503-or-507

      - alert: RollcallRaftWithoutLeader
        # Ignore a node that has no link to a working cluster, because RollcallLinkDown reports it.
        expr: |-
          registry_raft_has_leader{job=~".*rollcall.*"} == 0
          and on (job, instance) registry_raft_state{job=~".*rollcall.*", state="RUNNING"} == 1
          unless on (job, instance) (
            max by (job, namespace, instance) (registry_replication_link_up{job=~".*rollcall.*"}) == 0
            and on (job, namespace) registry_raft_has_leader{job=~".*rollcall.*"} == 1)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} knows no leader, so persistent entries cannot change"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallRaftStopped
        expr: registry_raft_state{job=~".*rollcall.*", state=~"FAILED|STALLED"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The Raft member of {{ $labels.instance }} is {{ $labels.state }}"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallRaftEntriesDiffer
        expr: registry_raft_entries_differ{job=~".*rollcall.*"} == 1
        labels: { severity: critical }
        annotations:
          summary: "The persistent entries of {{ $labels.instance }} differ from those of another member"
          runbook: docs/runbook.md#members-have-different-or-old-entries

      - alert: RollcallRaftStale
        expr: registry_raft_stale{job=~".*rollcall.*"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} may show old persistent entries"
          runbook: docs/runbook.md#members-have-different-or-old-entries

      - alert: RollcallRaftDiskNearlyFull
        expr: >-
          registry_raft_disk_free_bytes{job=~".*rollcall.*"}
          < 2 * registry_raft_disk_least_bytes{job=~".*rollcall.*"}
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} will soon reject persistent writes"
          runbook: docs/runbook.md#persistent-writes-fail

      - alert: RollcallHeapNearlyFull
        expr: >-
          min_over_time((sum by (job, namespace, instance) (jvm_memory_used_bytes{job=~".*rollcall.*", area="heap"})
          / sum by (job, namespace, instance) (jvm_memory_max_bytes{job=~".*rollcall.*", area="heap"}))[10m:1m]) > 0.85
        labels: { severity: warning }
        annotations:
          summary: "Garbage collections no longer free memory of {{ $labels.instance }}"
          runbook: docs/runbook.md#memory-is-high

      - alert: RollcallHeapBudgetNearlyUsedUp
        expr: >-
          registry_heap_share_used_bytes{job=~".*rollcall.*", share=~"registry|connections"}
          / registry_heap_share_capacity_bytes{job=~".*rollcall.*"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The heap budget of {{ $labels.instance }} has little room left in its share {{ $labels.share }}"
          runbook: docs/runbook.md#the-heap-budget-is-nearly-used-up

      - alert: RollcallCertificateEnds
        # A short-lived certificate always ends within two weeks. The node warns only in its last quarter.
        expr: >-
          registry_tls_certificate_expiry_seconds{job=~".*rollcall.*"} < 14 * 86400
          and on (job, instance) registry_tls_warnings{job=~".*rollcall.*"} > 0
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends within two weeks"
          runbook: docs/runbook.md#a-certificate-ends

      - alert: RollcallAccessFileError
        expr: registry_access_file_error{job=~".*rollcall.*"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has an error in its access file"
          runbook: docs/runbook.md#the-access-file-has-an-error

      # A node fetches the keys each minute, so one failed fetch does not fire.
      - alert: RollcallIssuerDown
        expr: registry_issuer_up{job=~".*rollcall.*"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot fetch the keys of issuer {{ $labels.issuer }}"
          runbook: docs/runbook.md#an-issuer-is-down

      - alert: RollcallRemoteUnreadable
        expr: registry_remote_up{job=~".*rollcall.*"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has no current copy of remote {{ $labels.remote }}"
          runbook: docs/runbook.md#a-remote-cannot-be-read

      - alert: RollcallJoinedCopyExpires
        # A node that gets the copy from a peer has a low age. A node without any copy has no age.
        expr: |-
          count by (job, namespace, remote) (
            registry_remote_up{job=~".*rollcall.*"} == 0
            and registry_remote_joined_keep_seconds{job=~".*rollcall.*"}
            unless registry_remote_age_seconds{job=~".*rollcall.*"}
              < clamp_max(registry_remote_joined_keep_seconds{job=~".*rollcall.*"} / 4, 240))
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} cannot read the joined remote {{ $labels.remote }}, and drops its instances after remotes-keep"
          runbook: docs/runbook.md#a-joined-copy-expires

      - alert: RollcallRemoteNearlyTooLarge
        expr: >-
          registry_remote_heap_used_bytes{job=~".*rollcall.*"}
          / registry_remote_heap_capacity_bytes{job=~".*rollcall.*"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has little heap left for the copy of remote {{ $labels.remote }}"
          runbook: docs/runbook.md#a-remote-is-nearly-too-large

      - alert: RollcallEurekaLinkDown
        expr: count by (job, namespace, peer) (registry_eureka_link_up{job=~".*rollcall.*"} == 0)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The Eureka server {{ $labels.peer }} misses changes of {{ $labels.job }}"
          runbook: docs/runbook.md#the-link-to-eureka-is-broken

      - alert: RollcallDnsFails
        # Ignore nodes with a broken link: Kubernetes and Docker delete a stopped node's name, and another alert reports
        # that node.
        expr: |-
          count by (job, namespace) (
            registry_unresolved_hosts{job=~".*rollcall.*"} > 0
            unless on (job, instance) registry_replication_link_up{job=~".*rollcall.*"} == 0)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "DNS does not resolve some host names for {{ $labels.job }}"
          runbook: docs/runbook.md#dns-fails

      - alert: RollcallLogBlocked
        expr: registry_log_blocked{job=~".*rollcall.*"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot write its log"
          runbook: docs/runbook.md#the-log-is-blocked

      - alert: RollcallMaintenanceForgotten
        expr: max by (job, namespace, registry_namespace) (registry_maintenance_age_seconds{job=~".*rollcall.*"}) > 6 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "A maintenance rule in {{ $labels.registry_namespace }} has kept instances out for more than 6 hours"
          runbook: docs/runbook.md#a-maintenance-rule-was-forgotten

      - alert: RollcallSettingNotInEffect
        # The wait covers a rolling restart, in which the nodes differ.
        expr: count by (job, namespace, cause) (registry_settings_not_in_effect{job=~".*rollcall.*"} > 0)
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "A setting or health check of {{ $labels.job }} has no effect: {{ $labels.cause }}"
          runbook: docs/runbook.md#a-setting-has-no-effect
