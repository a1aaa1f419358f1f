# Unit tests of the alert rules: promtool test rules rota.rules.test.yml
rule_files: [rota.rules.yml]
evaluation_interval: 1m
tests:
  - name: the leader dies and a follower takes over
    interval: 1m
    input_series:
      - {series: 'up{job="rota", instance="c1"}', values: 1x4 0x15}
      - {series: 'up{job="rota", instance="c2"}', values: 1x20}
      - {series: 'rota_leader{job="rota", instance="c1"}', values: 1x4 stale}
      - {series: 'rota_leader{job="rota", instance="c2"}', values: 0x5 1x14}
      - {series: 'rota_has_leader{job="rota", instance="c2"}', values: 1x4 0 1x14}
      - {series: 'rota_commit_failures_total{job="rota", instance="c2"}', values: 0x5 3x14}
    alert_rule_test:
      - {eval_time: 6m, alertname: RotaNoLeader, exp_alerts: []}
      - {eval_time: 8m, alertname: RotaNoLeader, exp_alerts: []}
      - {eval_time: 11m, alertname: RotaCoordinatorIsolated, exp_alerts: []}
      - {eval_time: 16m, alertname: RotaCommitsFailing, exp_alerts: []}
      - {eval_time: 9m, alertname: RotaCoordinatorDown, exp_alerts: []}
      - eval_time: 10m
        alertname: RotaCoordinatorDown
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, instance: c1}
            exp_annotations: {summary: "Coordinator c1 cannot be scraped. Check its service and its log."}

  - name: the majority is lost, and then the last coordinator
    interval: 1m
    input_series:
      - {series: 'up{job="rota", instance="c1"}', values: 0x20}
      - {series: 'up{job="rota", instance="c2"}', values: 1x9 0x10}
      - {series: 'rota_leader{job="rota", instance="c2"}', values: 0x9 stale}
      - {series: 'rota_has_leader{job="rota", instance="c2"}', values: 0x9 stale}
    alert_rule_test:
      - eval_time: 2m
        alertname: RotaNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: rota}
            exp_annotations: {summary: "No coordinator of rota reports that it leads. Run: rota coordinators list"}
      - {eval_time: 9m, alertname: RotaCoordinatorIsolated, exp_alerts: []}
      - eval_time: 20m
        alertname: RotaNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: rota}
            exp_annotations: {summary: "No coordinator of rota reports that it leads. Run: rota coordinators list"}

  - name: one follower is isolated and another stalls
    interval: 1m
    input_series:
      - {series: 'rota_leader{job="rota", instance="c1"}', values: 1x10}
      - {series: 'rota_has_leader{job="rota", instance="c2"}', values: 0x10}
      - {series: 'rota_has_leader{job="rota", instance="c3"}', values: 1x10}
      - {series: 'rota_healthy{job="rota", instance="c1"}', values: 1x10}
      - {series: 'rota_healthy{job="rota", instance="c3"}', values: 1x4 0x5}
    alert_rule_test:
      - eval_time: 5m
        alertname: RotaCoordinatorIsolated
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, instance: c2}
            exp_annotations: {summary: "Coordinator c2 does not reach the leader. Check its peer port."}
      - {eval_time: 4m, alertname: RotaCoordinatorStalled, exp_alerts: []}
      - eval_time: 6m
        alertname: RotaCoordinatorStalled
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, instance: c3}
            exp_annotations: {summary: "The event loop of coordinator c3 has stopped. Save its log and restart it."}

  - name: commits become slow and begin to fail
    interval: 1m
    input_series:
      - {series: 'rota_commit_duration_seconds_bucket{job="rota", instance="c1", le="1.0"}', values: 0+10x15 150x20}
      - {series: 'rota_commit_duration_seconds_bucket{job="rota", instance="c1", le="2.5"}', values: 0+10x36}
      - {series: 'rota_commit_duration_seconds_bucket{job="rota", instance="c1", le="+Inf"}', values: 0+10x36}
      - {series: 'rota_commit_failures_total{job="rota", instance="c1"}', values: 0x15 1+1x20}
    alert_rule_test:
      - {eval_time: 15m, alertname: RotaCommitsSlow, exp_alerts: []}
      - {eval_time: 15m, alertname: RotaCommitsFailing, exp_alerts: []}
      - eval_time: 30m
        alertname: RotaCommitsSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: rota}
            exp_annotations: {summary: "Commits of rota take more than a second. Check the coordinators' disks and network."}
      - eval_time: 30m
        alertname: RotaCommitsFailing
        exp_alerts:
          - exp_labels: {severity: critical, job: rota}
            exp_annotations: {summary: "Commits of rota keep failing. Check the leader's log and free disk space."}

  - name: certificates expire in 1, 20 and 365 days
    interval: 1m
    input_series:
      - {series: 'rota_certificate_expiry_timestamp_seconds{job="rota", instance="c1", kind="operator"}', values: 86400x2}
      - {series: 'rota_certificate_expiry_timestamp_seconds{job="rota", instance="c1", kind="agent"}', values: 1728000x2}
      - {series: 'rota_certificate_expiry_timestamp_seconds{job="rota", instance="c1", kind="ca"}', values: 31536000x2}
      - {series: 'rota_certificate_expiry_timestamp_seconds{job="rota", instance="c1", kind="coordinator"}', values: 31536000x2}
      - {series: 'rota_certificate_expiry_timestamp_seconds{job="rota", instance="c2", kind="coordinator"}', values: 86400x2}
    alert_rule_test:
      - eval_time: 1m
        alertname: RotaCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, kind: operator}
            exp_annotations: {summary: "A certificate of kind operator expires within 30 days, or has expired."}
          - exp_labels: {severity: warning, job: rota, kind: agent}
            exp_annotations: {summary: "A certificate of kind agent expires within 30 days, or has expired."}
          - exp_labels: {severity: warning, job: rota, kind: coordinator}
            exp_annotations: {summary: "A certificate of kind coordinator expires within 30 days, or has expired."}
      - eval_time: 1m
        alertname: RotaCertificateExpiryImminent
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, kind: coordinator}
            exp_annotations: {summary: "A certificate of kind coordinator expires within 7 days, or has expired."}

  - name: nodes may be away while a rollout runs, but not afterwards
    interval: 1m
    input_series:
      - {series: 'rota_agents_configured{job="rota", instance="c1", cluster="chat"}', values: 3x30}
      - {series: 'rota_agents_connected{job="rota", instance="c1", cluster="chat"}', values: 2x30}
      - {series: 'rota_nodes_serving{job="rota", instance="c1", cluster="chat"}', values: 1x30}
      - {series: 'rota_rollouts{job="rota", instance="c1", cluster="chat", state="running"}', values: 1x14 0x15}
    alert_rule_test:
      - {eval_time: 14m, alertname: RotaAgentsDisconnected, exp_alerts: []}
      - {eval_time: 14m, alertname: RotaNodesNotServing, exp_alerts: []}
      - eval_time: 25m
        alertname: RotaAgentsDisconnected
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, cluster: chat}
            exp_annotations: {summary: "Agents of chat are not connected. Run: rota nodes chat"}
      - eval_time: 25m
        alertname: RotaNodesNotServing
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, cluster: chat}
            exp_annotations: {summary: "Nodes of chat do not serve. Run: rota nodes chat"}

  - name: a hold is one alert across a failover, and resolves
    interval: 1m
    input_series:
      - {series: 'rota_hold_age_seconds{job="rota", instance="c1", cluster="chat", code="STEP_FAILED"}', values: 0+60x9 stale}
      - {series: 'rota_hold_age_seconds{job="rota", instance="c2", cluster="chat", code="STEP_FAILED"}', values: _x11 660+60x4 stale}
    alert_rule_test:
      - {eval_time: 5m, alertname: RotaRolloutHeld, exp_alerts: []}
      - eval_time: 6m
        alertname: RotaRolloutHeld
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, cluster: chat, code: STEP_FAILED}
            exp_annotations: {summary: "The rollout of chat is held with STEP_FAILED. Run: rota why chat"}
      - eval_time: 10m
        alertname: RotaRolloutHeld
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, cluster: chat, code: STEP_FAILED}
            exp_annotations: {summary: "The rollout of chat is held with STEP_FAILED. Run: rota why chat"}
      - eval_time: 11m
        alertname: RotaRolloutHeld
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, cluster: chat, code: STEP_FAILED}
            exp_annotations: {summary: "The rollout of chat is held with STEP_FAILED. Run: rota why chat"}
      - {eval_time: 18m, alertname: RotaRolloutHeld, exp_alerts: []}

  - name: mixed versions exceed their limit, and the rollout stalls
    interval: 1m
    input_series:
      - {series: 'rota_mixed_versions_age_seconds{job="rota", instance="c1", cluster="chat"}', values: 0+60x20}
      - {series: 'rota_mixed_versions_limit_seconds{job="rota", instance="c1", cluster="chat"}', values: 600x20}
      - {series: 'rota_alarms{job="rota", instance="c1", cluster="chat", code="MIXED_TOO_LONG"}', values: _x11 1x9}
      - {series: 'rota_alarms{job="rota", instance="c1", cluster="chat", code="STALLED"}', values: _x11 1x9}
    alert_rule_test:
      - {eval_time: 10m, alertname: RotaMixedVersionsTooLong, exp_alerts: []}
      - eval_time: 11m
        alertname: RotaMixedVersionsTooLong
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, cluster: chat}
            exp_annotations: {summary: "chat has run two versions for longer than its limit. Run: rota why chat"}
      - {eval_time: 15m, alertname: RotaClusterAlarm, exp_alerts: []}
      - eval_time: 16m
        alertname: RotaClusterAlarm
        exp_alerts:
          - exp_labels: {severity: warning, job: rota, cluster: chat, code: STALLED}
            exp_annotations: {summary: "chat has the alarm STALLED. Run: rota status"}

  - name: smoke tests fail for ten minutes, with a failover
    interval: 1m
    input_series:
      - {series: 'rota_alarms{job="rota", instance="c1", cluster="chat", code="SMOKE_FAILED"}', values: _ 1x4 stale}
      - {series: 'rota_alarms{job="rota", instance="c2", cluster="chat", code="SMOKE_FAILED"}', values: _x6 1x4 stale}
    alert_rule_test:
      - eval_time: 1m
        alertname: RotaSmokeTestsFailing
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, cluster: chat}
            exp_annotations: {summary: "Smoke tests of chat keep failing. Run: rota status"}
      - {eval_time: 9m, alertname: RotaClusterAlarm, exp_alerts: []}
      - {eval_time: 14m, alertname: RotaSmokeTestsFailing, exp_alerts: []}

  - name: the probe fails for a minute, and later for good
    interval: 1m
    input_series:
      - {series: 'rota_probes_total{job="rota", instance="c1", cluster="chat"}', values: 0+60x30}
      - {series: 'rota_probes_total{job="rota", instance="c2", cluster="chat"}', values: 0x30}
      - {series: 'rota_probe_failures_total{job="rota", instance="c1", cluster="chat"}', values: 0 60x14 72+12x14}
      - {series: 'rota_probe_failures_total{job="rota", instance="c2", cluster="chat"}', values: 0x30}
    alert_rule_test:
      - {eval_time: 6m, alertname: RotaProbeFailing, exp_alerts: []}
      - eval_time: 25m
        alertname: RotaProbeFailing
        exp_alerts:
          - exp_labels: {severity: critical, job: rota, cluster: chat}
            exp_annotations: {summary: "More than 5 % of the probes of chat fail. Run: rota rollouts show chat"}
