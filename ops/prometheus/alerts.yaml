# Alerts for a scrape job named proxpanel (docs/monitoring.md). The limits for lag, slots and disks are in the panel's conditions.
groups:
  - name: proxpanel
    rules:
      - alert: ProxPanelDown
        expr: up{job="proxpanel"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} does not answer, or refuses the token.'
      - alert: ProxPanelNoMain
        expr: sum by (cluster_id) (proxpanel_writable * on (job, instance) group_left (cluster_id) proxpanel_cluster_info) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No reachable member takes writes.'
      - alert: ProxPanelTwoMains
        expr: sum by (cluster_id) (proxpanel_writable * on (job, instance) group_left (cluster_id) proxpanel_cluster_info) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'More than one member takes writes.'
      - alert: ProxPanelCritical
        expr: proxpanel_condition{severity="critical", suppressed="false"} > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} reports {{ $labels.code }}. Its Cluster page says what to do.'
      - alert: ProxPanelWarning
        expr: proxpanel_condition{severity="warning", suppressed="false"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} reports {{ $labels.code }}. Its Cluster page says what to do.'
      - alert: ProxPanelFailover
        # increase() needs two samples in its window. The other parts compare with the last sample before a gap in the scrapes.
        # A restart of the panel resets the counter, but keeps the time of an automatic failover.
        expr: |
          increase(proxpanel_failovers_total[15m]) > 0
          or proxpanel_failovers_total > last_over_time(proxpanel_failovers_total[7d] offset 15m)
          or (
            proxpanel_last_failover_timestamp_seconds > (
              last_over_time(proxpanel_last_failover_timestamp_seconds[7d] offset 15m)
              or 0 * last_over_time(proxpanel_failovers_total[7d] offset 15m)
            )
            and proxpanel_writable == 1
          )
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} became main in a failover.'
      - alert: ProxPanelRequestErrors
        expr: sum by (job, instance) (rate(proxpanel_http_requests_total{status="500"}[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Requests to {{ $labels.instance }} fail. See its log.'
