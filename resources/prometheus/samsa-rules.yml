# Alert rules for the metrics of `samsa watch --metrics`. List this file under rule_files in prometheus.yml.
groups:
  # A metric is absent when Samsa does not know its value, so no rule below can fire then. These rules say so.
  - name: samsa-cannot-tell
    rules:
      - alert: SamsaMissing
        expr: absent(samsa_up)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus has no metrics from any samsa watch."
      - alert: SamsaNotScraped
        expr: up == 0 and on (job, instance) present_over_time(samsa_up[1d])
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape samsa watch at {{ $labels.instance }}."
      - alert: SamsaCannotTell
        expr: samsa_known == 0 and ignoring (subject) samsa_up == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Samsa cannot tell the state of the {{ $labels.subject }}."
      - alert: SamsaCannotTellLag
        expr: samsa_consumergroup_lag_known == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Samsa cannot tell the whole lag of {{ $labels.consumergroup }}."
      - alert: SamsaCannotCheckAlert
        expr: samsa_alert_state{state="unknown"} == 1 and on (job, instance) samsa_up == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "samsa watch cannot check its alert {{ $labels.alert }}."
  - name: samsa-cluster
    rules:
      - alert: KafkaUnreachable
        expr: samsa_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The cluster does not answer samsa watch at {{ $labels.instance }}."
      - alert: KafkaBrokerDown
        expr: samsa_broker_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.id }} is down."
      - alert: KafkaQuorumLost
        expr: samsa_quorum_has_leader == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The metadata quorum has no leader."
      - alert: KafkaPartitionsOffline
        expr: samsa_partition_problem{problem="offline"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Some partitions have no leader that answers."
      - alert: KafkaPartitionsUnderMinIsr
        expr: samsa_partition_problem{problem="under-min-isr"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Some partitions refuse writes with acks=all."
      - alert: KafkaPartitionsUnderReplicated
        expr: samsa_partition_problem{problem="under-replicated"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Some partitions have replicas that are not in sync."
      - alert: SamsaAlertFiring
        expr: samsa_alert_state{alert=~"disk|certificate|failed-tasks|backup", state="firing"} == 1
        labels:
          severity: warning
        annotations:
          summary: "The alert {{ $labels.alert }} of samsa watch is firing."
  - name: samsa-groups
    rules:
      - alert: KafkaGroupStalled
        expr: samsa_consumergroup_verdict{verdict="stalled"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.consumergroup }} has members, but commits nothing while messages wait."
      - alert: KafkaGroupStopped
        expr: >-
          samsa_consumergroup_verdict{verdict="stopped"} == 1
          and ignoring (verdict) max_over_time(kafka_consumergroup_members[1d]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.consumergroup }} had members within the last day, and now nothing reads its messages."
      - alert: KafkaGroupLagGrowing
        expr: samsa_consumergroup_verdict{verdict="behind"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.consumergroup }} reads more slowly than messages arrive."
      - alert: KafkaGroupFarBehind
        expr: samsa_consumergroup_lag_seconds > 900 and kafka_consumergroup_members > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The oldest message that {{ $labels.consumergroup }} has not read is {{ $value | humanizeDuration }} old."
