# Alert rules for a scrape job named posthouse. For remedies, run "posthouse status".
groups:
  - name: posthouse
    rules:
      - alert: PosthouseUnreachable
        expr: up{job="posthouse"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The metrics of the cluster cannot be scraped"}
      - alert: PosthouseNoQuorum
        expr: posthouse_quorum == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No majority of nodes can be reached"}
      - alert: PosthouseServerDown
        expr: posthouse_server_online == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.server }} is not online"}
      - alert: PosthouseAddressDown
        expr: posthouse_public_address_up == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No front end has {{ $labels.address }}"}
      - alert: PosthouseNodeDown
        expr: posthouse_node_up == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.node }} is down"}
      - alert: PosthouseFrontEndDown
        expr: posthouse_front_end_up == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Front end {{ $labels.front_end }} is down"}
      - alert: PosthouseNoFailover
        expr: posthouse_server_survives_owner_loss == 0 and ignoring (server) posthouse_voters > 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.server }} does not survive the loss of its owner"}
      - alert: PosthouseReplicaDiverged
        expr: posthouse_replica_diverged == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The replica of {{ $labels.server }} on {{ $labels.node }} differed from the others"}
      - alert: PosthouseReplicaNeedsSpace
        expr: sum without (server) (posthouse_replica_space_needed_bytes) > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.node }} needs more disk space to catch up"}
      - alert: PosthouseFrequentFailovers
        expr: sum without (process) (increase(posthouse_failovers_total[1h])) > 3
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "More than three failovers within an hour"}
      - alert: PosthouseDiskUnhealthy
        expr: posthouse_disk_healthy == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.node }} is full, failing or slow"}
      - alert: PosthouseDiskFilling
        expr: posthouse_disk_free_bytes / posthouse_disk_size_bytes < 0.15
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The disk of {{ $labels.node }} has less than 15% free"}
      - alert: PosthouseQueueLate
        expr: posthouse_queue_late_messages >= 10
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Mail has been in the queue of {{ $labels.server }} for over an hour"}
      - alert: PosthouseEngineDown
        expr: posthouse_engine_up == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Engine {{ $labels.server }}/{{ $labels.engine }} does not scan"}
      - alert: PosthouseQuarantineFull
        expr: posthouse_quarantine_full == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The quarantine of {{ $labels.server }} is full"}
      - alert: PosthouseCertificateExpiring
        expr: min without (service, port) (posthouse_tls_certificate_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The certificate shown by {{ $labels.owner }} expires within a week"}
      - alert: PosthouseBackupOld
        expr: time() - posthouse_backup_last_success_timestamp_seconds > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "No backup has succeeded for two days"}
      - alert: PosthouseDrillOld
        expr: time() - posthouse_backup_last_drill_timestamp_seconds > 9 * 86400
        for: 1d
        labels: {severity: warning}
        annotations: {summary: "No restore drill has succeeded for nine days"}
      - alert: PosthouseNeedsAttention
        expr: sum without (severity) (posthouse_troubles) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "posthouse status lists a problem"}
