# Incidents, each with all alerts of deploy/prometheus-rules.yml that fire at any time during it.
rule_files:
  - ../../../deploy/prometheus-rules.yml

evaluation_interval: 15s

tests:
  - name: a node dies or hangs, loses its DNS name, and returns
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1 0x11 1x7' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '1 0x12 1x6' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="c", peer="a"}', values: '1 0x12 1x6' }
      - { series: 'registry_unresolved_hosts{job="rollcall", instance="b"}', values: '0 1x11 0x7' }
    promql_expr_test:
      - expr: &fired max without (alertstate, severity) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallDown", job="rollcall", instance="a"}', value: 1 }

  - name: one client leaves a silent node after three minutes, and another never does
    interval: 1m
    input_series:
      - { series: 'registry_instances_held{job="rollcall", instance="b", home="a"}', values: '0 9x19' }
      - { series: 'registry_protection_active{job="rollcall", instance="b"}', values: '0x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="SHOP", verdict="unavailable"}', values: '_ 1x2 stale' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '_ 1x19' }
      - { series: 'registry_application_held_instances{job="rollcall", instance="b", registry_namespace="prod", application="SHOP"}', values: '_ 1x2 stale' }
      - { series: 'registry_application_held_instances{job="rollcall", instance="b", registry_namespace="prod", application="PAY"}', values: '_ 1x19' }
      # This outage has another cause, so its alert does not wait.
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="MAIL", verdict="unavailable"}', values: '_ 1x2 stale' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="PAY"}', value: 1 }
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="MAIL"}', value: 1 }

  - name: self-preservation does not delay the alert of an application
    interval: 1m
    input_series:
      - { series: 'registry_instances_held{job="rollcall", instance="b", home="b"}', values: '0 9x19' }
      - { series: 'registry_protection_active{job="rollcall", instance="b"}', values: '0 1x19' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '_ 1 1 stale' }
      - { series: 'registry_application_held_instances{job="rollcall", instance="b", registry_namespace="prod", application="PAY"}', values: '_ 1 1 stale' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="PAY"}', value: 1 }
          - { labels: '{alertname="RollcallSelfPreservation", job="rollcall", instance="b"}', value: 1 }

  - name: a dead pod is no target any longer
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1 stale' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="c", peer="a"}', values: '1 0x19' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallLinkDown", job="rollcall"}', value: 1 }

  - name: a node is cut off, and still answers Prometheus
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="c"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="c", peer="a"}', values: '1 0x19' }
      - { series: 'registry_ready{job="rollcall", instance="a"}', values: '1 0x19' }
      - { series: 'registry_ready{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="c"}', values: '1x20' }
      - { series: 'registry_raft_has_leader{job="rollcall", instance="a"}', values: '1 0x19' }
      - { series: 'registry_raft_has_leader{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_raft_state{job="rollcall", instance="a", state="RUNNING"}', values: '1x20' }
      - { series: 'registry_standing{job="rollcall", instance="a", standing="cut_off"}', values: '0 1x19' }
      - { series: 'registry_standing{job="rollcall", instance="b", standing="cut_off"}', values: '0x20' }
      - { series: 'registry_application_failover{job="rollcall", instance="a", registry_namespace="prod", application="CART", origin="west"}', values: '_ 1x19' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="SHOP", verdict="flapping"}', values: '_ 1x19' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallLinkDown", job="rollcall"}', value: 1 }

  - name: a dead node does not hide a broken link between the others
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1 0x19' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="c"}', values: '1 0x19' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallDown", job="rollcall", instance="a"}', value: 1 }
          - { labels: '{alertname="RollcallLinkDown", job="rollcall"}', value: 1 }

  - name: the last node reports the lost majority and a lost application
    interval: 1m
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1 0x19' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '1 0x19' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="c"}', values: '1 0x19' }
      - { series: 'registry_raft_has_leader{job="rollcall", instance="a"}', values: '1 0x19' }
      - { series: 'registry_raft_state{job="rollcall", instance="a", state="RUNNING"}', values: '1x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallDown", job="rollcall", instance="b"}', value: 1 }
          - { labels: '{alertname="RollcallDown", job="rollcall", instance="c"}', value: 1 }
          - { labels: '{alertname="RollcallRaftWithoutLeader", job="rollcall", instance="a"}', value: 1 }
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="PAY"}', value: 1 }

  - name: pods are replaced without a pause, each within a minute
    interval: 15s
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1 stale _x3 1x60' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1x4 stale _x3 1x60' }
      - { series: 'up{job="rollcall", instance="c"}', values: '1x8 stale _x3 1x60' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="b", peer="a"}', values: '1 0x3 stale _x3 1x60' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="c", peer="b"}', values: '1x4 0x3 stale _x3 1x60' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="c"}', values: '_x5 1x3 0x3 1x60' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []

  - name: all nodes restart, and refuse requests for a while
    interval: 15s
    input_series:
      - { series: 'up{job="rollcall", instance="a"}', values: '1 0 1x60' }
      - { series: 'up{job="rollcall", instance="b"}', values: '1 0x3 1x60' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '1 stale 0x3 1x60' }
      - { series: 'registry_ready{job="rollcall", instance="a"}', values: '1 stale 0x3 1x60' }
      - { series: 'registry_raft_has_leader{job="rollcall", instance="a"}', values: '1 stale 0x3 1x60' }
      - { series: 'registry_raft_state{job="rollcall", instance="a", state="RUNNING"}', values: '1x60' }
      - { series: 'registry_requests_seconds_count{job="rollcall", instance="a", op="GET /{base}/apps", code="503"}', values: '_ _ 0+500x4 2000x60' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []

  - name: a deployment degrades an application, and leaves a short gap
    interval: 15s
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="degraded"}', values: '1x40 stale' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '_x41 1x2 stale' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '1x40 0x2 2x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []

  - name: a starting node lacks instances that another node sees
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", namespace="east", registry_namespace="prod", application="registry", exported_application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="b", namespace="east", registry_namespace="prod", application="registry", exported_application="PAY"}', values: '1x20' }
      - { series: 'registry_application_failover{job="rollcall", instance="a", namespace="east", registry_namespace="prod", application="registry", exported_application="CART", origin="west"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="b", namespace="east", registry_namespace="prod", application="registry", exported_application="CART"}', values: '1x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []

  - name: only one node remembers an outage
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", registry_namespace="prod", application="PAY"}', values: '0x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="b", registry_namespace="prod", application="PAY"}', values: '0x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="b", registry_namespace="dev", application="PAY"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="b"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="c"}', values: '1x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="PAY"}', value: 1 }

  - name: clusters with different jobs stay apart
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", registry_namespace="prod", application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall/west/registry", instance="x", registry_namespace="prod", application="PAY"}', values: '1x20' }
      - { series: 'up{job="rollcall", instance="a"}', values: '1x20' }
      - { series: 'registry_replication_link_up{job="rollcall", instance="a", peer="b"}', values: '0x20' }
      - { series: 'up{job="rollcall/west/registry", instance="y"}', values: '0x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", registry_namespace="prod", application="PAY"}', value: 1 }
          - { labels: '{alertname="RollcallLinkDown", job="rollcall"}', value: 1 }
          - { labels: '{alertname="RollcallDown", job="rollcall/west/registry", instance="y"}', value: 1 }

  - name: targets have the labels namespace, pod and application
    interval: 1m
    input_series:
      - { series: 'registry_application_verdict{job="rollcall", instance="a", pod="a", namespace="east", registry_namespace="prod", application="registry", exported_application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", pod="b", namespace="east", registry_namespace="prod", application="registry", exported_application="PAY", verdict="unavailable"}', values: '1x20' }
      - { series: 'registry_application_failover{job="rollcall", instance="a", pod="a", namespace="east", registry_namespace="prod", application="registry", exported_application="CART", origin="west"}', values: '1x20' }
      - { series: 'registry_application_failover{job="rollcall", instance="b", pod="b", namespace="east", registry_namespace="prod", application="registry", exported_application="CART", origin="west"}', values: '1x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="a", pod="a", namespace="east", registry_namespace="prod", application="registry", exported_application="SHOP", verdict="flapping"}', values: '1x20' }
      - { series: 'registry_application_verdict{job="rollcall", instance="b", pod="b", namespace="east", registry_namespace="prod", application="registry", exported_application="SHOP", verdict="flapping"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="a", namespace="east", registry_namespace="prod", application="registry", exported_application="SHOP"}', values: '1x20' }
      - { series: 'registry_application_up_instances{job="rollcall", instance="x", namespace="west", registry_namespace="prod", application="registry", exported_application="PAY"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="a", namespace="east"}', values: '1x20' }
      - { series: 'registry_ready{job="rollcall", instance="b", namespace="east"}', values: '1x20' }
      - { series: 'registry_instances{job="rollcall", instance="a", namespace="east"}', values: '9x20' }
      - { series: 'registry_instances{job="rollcall", instance="x", namespace="west"}', values: '1x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallApplicationUnavailable", job="rollcall", namespace="east", registry_namespace="prod", application="PAY"}', value: 1 }
          - { labels: '{alertname="RollcallFailover", job="rollcall", namespace="east", registry_namespace="prod", application="CART", origin="west"}', value: 1 }
          - { labels: '{alertname="RollcallApplicationFlapping", job="rollcall", namespace="east", registry_namespace="prod", application="SHOP"}', value: 1 }

  - name: only a current node is blamed for refused watches
    interval: 1m
    input_series:
      - { series: 'registry_requests_seconds_count{job="rollcall", instance="a", op="GET /api/v1/watch", code="503"}', values: '0+60x10 600x10' }
      - { series: 'registry_requests_seconds_count{job="rollcall", instance="b", op="GET /api/v1/watch", code="503"}', values: '0+60x20' }
      - { series: 'registry_standing{job="rollcall", instance="a", standing="current"}', values: '0x10 1x10' }
      - { series: 'registry_standing{job="rollcall", instance="b", standing="current"}', values: '1x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallServerErrors", job="rollcall", instance="b", op="GET /api/v1/watch"}', value: 1 }

  - name: limits refuse registrations
    interval: 1m
    input_series:
      - { series: 'registry_heap_refusals_total{job="rollcall", instance="a", share="registry"}', values: '0 1x19' }
      - { series: 'registry_limit_hits_total{job="rollcall", instance="a", limit="namespaces"}', values: '0 1x19' }
      - { series: 'registry_limit_hits_total{job="rollcall", instance="a", limit="instances-per-namespace"}', values: '0 1x19' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RollcallLimitHit", job="rollcall", instance="a", limit="heap", share="registry"}', value: 1 }
          - { labels: '{alertname="RollcallLimitHit", job="rollcall", instance="a", limit="namespaces"}', value: 1 }
          - { labels: '{alertname="RollcallLimitHit", job="rollcall", instance="a", limit="instances-per-namespace"}', value: 1 }

  - name: another program is in trouble
    interval: 1m
    input_series:
      - { series: 'up{job="shop", instance="x"}', values: '0x20' }
      - { series: 'registry_ready{job="shop", instance="y"}', values: '0x20' }
      - { series: 'jvm_memory_used_bytes{job="shop", instance="y", area="heap"}', values: '90x20' }
      - { series: 'jvm_memory_max_bytes{job="shop", instance="y", area="heap"}', values: '100x20' }
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples: []
