# Prometheus alert rules for Rota. Scrape all coordinators of an installation in one job whose name begins with "rota".
# Only the leader reports clusters. The rules drop the instance label, and max_over_time bridges an election, so that a
# failover does not resolve an alert and raise it again.
groups:
  - name: rota-coordinators
    rules:
      - alert: RotaCoordinatorDown
        expr: up{job=~"rota.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} cannot be scraped. Check its service and its log."

      # The second operand keeps the job in the result when no coordinator answers.
      - alert: RotaNoLeader
        expr: max by (job) (rota_leader or 0 * up{job=~"rota.*"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No coordinator of {{ $labels.job }} reports that it leads. Run: rota coordinators list"

      - alert: RotaCoordinatorIsolated
        expr: rota_has_leader == 0 and on (job) rota_leader == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} does not reach the leader. Check its peer port."

      - alert: RotaCoordinatorStalled
        expr: rota_healthy == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The event loop of coordinator {{ $labels.instance }} has stopped. Save its log and restart it."

      - alert: RotaCommitsSlow
        expr: histogram_quantile(0.9, sum by (job, le) (rate(rota_commit_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Commits of {{ $labels.job }} take more than a second. Check the coordinators' disks and network."

      # A single burst, as in a failover, leaves the range before the alert fires.
      - alert: RotaCommitsFailing
        expr: sum by (job) (increase(rota_commit_failures_total[5m])) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Commits of {{ $labels.job }} keep failing. Check the leader's log and free disk space."

      - alert: RotaCertificateExpiring
        expr: min by (job, kind) (min_over_time(rota_certificate_expiry_timestamp_seconds[2m])) - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "A certificate of kind {{ $labels.kind }} expires within 30 days, or has expired."

      # An operator's expired certificate stops no rollout.
      - alert: RotaCertificateExpiryImminent
        expr: min by (job, kind) (min_over_time(rota_certificate_expiry_timestamp_seconds{kind!="operator"}[2m])) - time() < 7 * 86400
        labels: {severity: critical}
        annotations:
          summary: "A certificate of kind {{ $labels.kind }} expires within 7 days, or has expired."

  - name: rota-clusters
    rules:
      # A rollout in progress stops nodes and reboots hosts on purpose. It is held if one does not return.
      - alert: RotaAgentsDisconnected
        expr: |
          max by (job, cluster) (rota_agents_configured - rota_agents_connected) > 0
          unless on (job, cluster) rota_rollouts{state=~"running|pausing|aborting"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Agents of {{ $labels.cluster }} are not connected. Run: rota nodes {{ $labels.cluster }}"

      - alert: RotaNodesNotServing
        expr: |
          max by (job, cluster) (rota_agents_connected - rota_nodes_serving) > 0
          unless on (job, cluster) rota_rollouts{state=~"running|pausing|aborting"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Nodes of {{ $labels.cluster }} do not serve. Run: rota nodes {{ $labels.cluster }}"

      - alert: RotaRolloutHeld
        expr: max by (job, cluster, code) (max_over_time(rota_hold_age_seconds[2m])) > 300
        labels: {severity: critical}
        annotations:
          summary: "The rollout of {{ $labels.cluster }} is held with {{ $labels.code }}. Run: rota why {{ $labels.cluster }}"

      - alert: RotaMixedVersionsTooLong
        expr: |
          max by (job, cluster) (max_over_time(rota_mixed_versions_age_seconds[2m]))
          > max by (job, cluster) (max_over_time(rota_mixed_versions_limit_seconds[2m]))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has run two versions for longer than its limit. Run: rota why {{ $labels.cluster }}"

      # The leader has confirmed the failure already.
      - alert: RotaSmokeTestsFailing
        expr: max by (job, cluster) (max_over_time(rota_alarms{code="SMOKE_FAILED"}[2m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "Smoke tests of {{ $labels.cluster }} keep failing. Run: rota status"

      - alert: RotaClusterAlarm
        expr: max by (job, cluster, code) (max_over_time(rota_alarms{code!~"MIXED_TOO_LONG|SMOKE_FAILED"}[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has the alarm {{ $labels.code }}. Run: rota status"

      - alert: RotaProbeFailing
        expr: |
          sum by (job, cluster) (rate(rota_probe_failures_total[3m]))
          / sum by (job, cluster) (rate(rota_probes_total[3m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "More than 5 % of the probes of {{ $labels.cluster }} fail. Run: rota rollouts show {{ $labels.cluster }}"
