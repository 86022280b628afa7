# Alert rules for Prometheus; list this file under rule_files in prometheus.yml. They use the metrics of `pairbeat serve` on both nodes.
groups:
  - name: pairbeat
    rules:
      - alert: HeartbeatDown
        expr: pairbeat_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "heartbeat does not answer on {{ $labels.instance }}"
          description: "The other node serves alone, and nothing would take over from it."
      - alert: ServiceDown
        expr: pairbeat_health{state="down"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reports that clients are not served; pairbeat status says why"
      - alert: GroupRunsNowhere
        expr: pairbeat_resource_serving == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.resource }} should run, but serves on neither node"
      - alert: ClusterDegraded
        expr: pairbeat_health{state="degraded"} == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} reports a problem that clients do not notice yet; pairbeat status says which"
      - alert: NodeDead
        expr: ha_cluster_pacemaker_nodes{status="unclean"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} is dead: the pair has no second node"
      - alert: CannotFailOver
        expr: pairbeat_can_fail_over == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} reports that the loss of a node would not be survived; pairbeat status says why"
      - alert: HeartbeatLinkLost
        expr: ha_cluster_corosync_ring_errors > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} heartbeat link(s) are silent on {{ $labels.instance }}"
      - alert: HeartbeatAlarm
        expr: pairbeat_alarms > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.code }} on {{ $labels.instance }}; pairbeat status has the words"
