# Run: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 15s
tests:
  - name: ProxPanelDown fires and clears
    interval: 1m
    input_series:
      - series: up{job="proxpanel", instance="a"}
        values: 0x10 1x50
    alert_rule_test:
      - alertname: ProxPanelDown
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', severity: 'critical' }
            exp_annotations: { summary: 'a does not answer, or refuses the token.' }
      - { alertname: ProxPanelDown, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelNoMain fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_cluster_info{job="proxpanel", instance="a", cluster_id="c"}
        values: 1x60
      - series: proxpanel_cluster_info{job="proxpanel", instance="b", cluster_id="c"}
        values: 1x60
      - series: proxpanel_writable{job="proxpanel", instance="a"}
        values: 0x60
      - series: proxpanel_writable{job="proxpanel", instance="b"}
        values: 0x10 1x50
    alert_rule_test:
      - alertname: ProxPanelNoMain
        eval_time: 9m
        exp_alerts:
          - exp_labels: { cluster_id: 'c', severity: 'critical' }
            exp_annotations: { summary: 'No reachable member takes writes.' }
      - { alertname: ProxPanelNoMain, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelTwoMains fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_cluster_info{job="proxpanel", instance="a", cluster_id="c"}
        values: 1x60
      - series: proxpanel_cluster_info{job="proxpanel", instance="b", cluster_id="c"}
        values: 1x60
      - series: proxpanel_writable{job="proxpanel", instance="a"}
        values: 1x60
      - series: proxpanel_writable{job="proxpanel", instance="b"}
        values: 1x10 0x50
    alert_rule_test:
      - alertname: ProxPanelTwoMains
        eval_time: 9m
        exp_alerts:
          - exp_labels: { cluster_id: 'c', severity: 'critical' }
            exp_annotations: { summary: 'More than one member takes writes.' }
      - { alertname: ProxPanelTwoMains, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelCritical fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_condition{job="proxpanel", instance="a", code="database_down", severity="critical", suppressed="false"}
        values: 1x10 stale
      - series: proxpanel_condition{job="proxpanel", instance="a", code="path_down", severity="critical", suppressed="true"}
        values: 1x60
    alert_rule_test:
      - alertname: ProxPanelCritical
        eval_time: 9m
        exp_alerts:
          - exp_labels:
              { job: 'proxpanel', instance: 'a', code: 'database_down', suppressed: 'false', severity: 'critical' }
            exp_annotations: { summary: 'a reports database_down. Its Cluster page says what to do.' }
      - { alertname: ProxPanelCritical, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelWarning fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_condition{job="proxpanel", instance="a", code="behind", severity="warning", suppressed="false"}
        values: 1x10 stale
      - series: proxpanel_condition{job="proxpanel", instance="a", code="path_down", severity="warning", suppressed="true"}
        values: 1x60
    alert_rule_test:
      - alertname: ProxPanelWarning
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', code: 'behind', suppressed: 'false', severity: 'warning' }
            exp_annotations: { summary: 'a reports behind. Its Cluster page says what to do.' }
      - { alertname: ProxPanelWarning, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelFailover fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_failovers_total{job="proxpanel", instance="a"}
        values: 0 0 1x60
    alert_rule_test:
      - alertname: ProxPanelFailover
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', severity: 'warning' }
            exp_annotations: { summary: 'a became main in a failover.' }
      - { alertname: ProxPanelFailover, eval_time: 30m, exp_alerts: [] }

  - name: ProxPanelFailover fires after a gap in the scrapes, and clears
    interval: 1m
    input_series:
      - series: proxpanel_failovers_total{job="proxpanel", instance="a"}
        values: 0x10 stale _x39 1x60
      - series: proxpanel_failovers_total{job="proxpanel", instance="quiet"}
        values: 1x10 stale _x39 1x60
    alert_rule_test:
      - alertname: ProxPanelFailover
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', severity: 'warning' }
            exp_annotations: { summary: 'a became main in a failover.' }
      - { alertname: ProxPanelFailover, eval_time: 70m, exp_alerts: [] }

  - name: ProxPanelFailover fires if the new main's panel has also restarted in the gap
    interval: 1m
    input_series:
      - series: proxpanel_failovers_total{job="proxpanel", instance="a"}
        values: 0x10 stale _x39 0x60
      - series: proxpanel_failovers_total{job="proxpanel", instance="b"}
        values: 0x10 stale _x39 0x60
      - series: proxpanel_last_failover_timestamp_seconds{job="proxpanel", instance="a"}
        values: _x51 1200x60
      - series: proxpanel_last_failover_timestamp_seconds{job="proxpanel", instance="b"}
        values: _x51 1200x60
      - series: proxpanel_writable{job="proxpanel", instance="a"}
        values: 0x10 stale _x39 1x60
      - series: proxpanel_writable{job="proxpanel", instance="b"}
        values: 1x10 stale _x39 0x60
    alert_rule_test:
      - alertname: ProxPanelFailover
        eval_time: 60m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', severity: 'warning' }
            exp_annotations: { summary: 'a became main in a failover.' }
      - { alertname: ProxPanelFailover, eval_time: 70m, exp_alerts: [] }

  - name: ProxPanelRequestErrors fires and clears
    interval: 1m
    input_series:
      - series: proxpanel_http_requests_total{job="proxpanel", instance="a", status="500"}
        values: 0+60x10 600x50
    alert_rule_test:
      - alertname: ProxPanelRequestErrors
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: 'proxpanel', instance: 'a', severity: 'warning' }
            exp_annotations: { summary: 'Requests to a fail. See its log.' }
      - { alertname: ProxPanelRequestErrors, eval_time: 30m, exp_alerts: [] }

  - name: switchovers and a restart fire nothing, even if scrapes see no main or two
    interval: 15s
    input_series:
      - series: proxpanel_cluster_info{job="proxpanel", instance="a", cluster_id="c"}
        values: 1x60
      - series: proxpanel_cluster_info{job="proxpanel", instance="b", cluster_id="c"}
        values: 1x60
      - series: proxpanel_writable{job="proxpanel", instance="a"}
        values: 1 1 0 0 0 0 1x54
      - series: proxpanel_writable{job="proxpanel", instance="b"}
        values: 0 0 0 0 1 1 1 0x53
      - series: up{job="proxpanel", instance="a"}
        values: 1x10 0 0 0 1x46
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[15m])
        eval_time: 15m
        exp_samples: []
