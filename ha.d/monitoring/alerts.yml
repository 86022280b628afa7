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
      - alert: GroupRunsNowhere
        expr: sum by (group) (max by (group, node) (ha_cluster_pacemaker_resources{status="active"})) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.group }} runs on neither node"
      - alert: NodeDead
        expr: ha_cluster_pacemaker_nodes{status="unclean"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} is dead: the pair has no second node"
      - alert: CannotFailOver
        expr: pairbeat_protection{state="CANNOT FAIL OVER"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} could not take over now; pairbeat status says why"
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
