# The objectives, over 30 days: 99.9 % of the requests succeed, and 99 % of the scores are answered within 100 ms.
# Each node serves the runbooks. Prometheus's external label docs has the address of one.
groups:
  - name: laurel-alerts
    rules:
      - alert: LaurelRequestsFail
        expr: |
          laurel:objective_misses:ratio1h{objective="availability"} > 14.4 * 0.001
            and laurel:objective_misses:ratio5m > 14.4 * 0.001 and laurel:objective_requests:increase1h >= 100
          or
          laurel:objective_misses:ratio6h{objective="availability"} > 6 * 0.001
            and laurel:objective_misses:ratio30m > 6 * 0.001 and laurel:objective_requests:increase6h >= 100
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of requests are failing."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelrequestsfail"

      - alert: LaurelRequestsKeepFailing
        expr: |
          laurel:objective_misses:ratio1d{objective="availability"} > 3 * 0.001
            and laurel:objective_misses:ratio2h > 3 * 0.001 and laurel:objective_requests:increase1d >= 100
          or
          laurel:objective_misses:ratio3d{objective="availability"} > 1 * 0.001
            and laurel:objective_misses:ratio6h > 1 * 0.001 and laurel:objective_requests:increase3d >= 100
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests have failed for a day or more."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelrequestskeepfailing"

      - alert: LaurelScoresSlow
        expr: |
          laurel:objective_misses:ratio1h{objective="latency"} > 14.4 * 0.01
            and laurel:objective_misses:ratio5m > 14.4 * 0.01 and laurel:objective_requests:increase1h >= 100
          or
          laurel:objective_misses:ratio6h{objective="latency"} > 6 * 0.01
            and laurel:objective_misses:ratio30m > 6 * 0.01 and laurel:objective_requests:increase6h >= 100
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the scores take more than 100 ms."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelscoresslow"

      - alert: LaurelScoresOftenSlow
        expr: |
          laurel:objective_misses:ratio1d{objective="latency"} > 3 * 0.01
            and laurel:objective_misses:ratio2h > 3 * 0.01 and laurel:objective_requests:increase1d >= 100
          or
          laurel:objective_misses:ratio3d{objective="latency"} > 1 * 0.01
            and laurel:objective_misses:ratio6h > 1 * 0.01 and laurel:objective_requests:increase3d >= 100
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the scores have taken more than 100 ms for a day or more."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelscoresoftenslow"

      - alert: LaurelFailsQuietly
        expr: sum by (cluster) (increase(laurel_request_failures_total[6h])) >= 20
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} requests have failed in six hours."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelfailsquietly"

      - alert: LaurelDown
        expr: up{job="laurel"} == 0 or laurel_ready == 0 or laurel_stuck_threads > 0 or absent(up{job="laurel"})
        for: 3m
        labels: {severity: page}
        annotations:
          summary: "Node {{ $labels.instance }} is not serving."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laureldown"

      - alert: LaurelLogServerDown
        expr: max by (cluster) (laurel_log_replicas_missing) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A NATS server is down or lagging."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurellogserverdown"

      - alert: LaurelPostgresDown
        expr: |
          sum by (cluster) (rate(db_client_operation_duration_seconds_count{job="laurel", db_system_name="postgresql", error_type!=""}[2m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Transactions in Postgres keep failing."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelpostgresdown"

      - alert: LaurelLogFull
        expr: |
          laurel_log_bytes / laurel_log_limit_bytes > 0.8 and predict_linear(laurel_log_bytes[1h], 4 * 3600) > laurel_log_limit_bytes
          or
          laurel_log_bytes / laurel_log_limit_bytes > 0.9
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Log {{ $labels.log }} is {{ $value | humanizePercentage }} full."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurellogfull"

      - alert: LaurelShardQuarantined
        expr: max by (cluster) (laurel_shards{state="quarantined"}) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} shards are quarantined."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelshardquarantined"

      - alert: LaurelShardsUnowned
        expr: |
          max by (cluster) (sum by (cluster, instance) (laurel_shards{state!="quarantined"}))
            - sum by (cluster) (laurel_shards{state="owned"}) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} shards have no owner that can write."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelshardsunowned"

      - alert: LaurelReaderBehind
        expr: max by (cluster, reader) (laurel_reader_lag_seconds) > 600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.reader }} is {{ $value | humanizeDuration }} behind."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelreaderbehind"

      - alert: LaurelHistoryNearLimit
        # Backpressure turns the gauge on and off.
        expr: max by (cluster) (max_over_time(laurel_history_near_limit[5m])) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The history is about to drop score events, and projects with backpressure get 429s."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelhistorynearlimit"

      - alert: LaurelIdempotencyKeysNearLimit
        expr: laurel_idempotency_limit_used > 0.8
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A project on node {{ $labels.instance }} uses {{ $value | humanizePercentage }} of idempotency-bytes."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelidempotencykeysnearlimit"

      - alert: LaurelCheckpointOld
        expr: laurel_checkpoint_age_seconds > 1800
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Node {{ $labels.instance }} has had a change without a checkpoint for {{ $value | humanizeDuration }}."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelcheckpointold"

      - alert: LaurelBackupOld
        # The node that ships has the newest view.
        expr: min by (cluster) (laurel_backup_age_seconds) > 600
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A restore would lose the last {{ $value | humanizeDuration }}."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelbackupold"

      - alert: LaurelBackupFailing
        expr: max by (cluster) (laurel_backup_state{state=~"failing|missing"}) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The backup keeps failing, or has never completed."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelbackupfailing"

      - alert: LaurelBackupDamaged
        expr: max by (cluster) (laurel_backup_state{state="damaged"}) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The backup has failed verification."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelbackupdamaged"

      - alert: LaurelMemoryHigh
        expr: process_memory_usage_bytes{job="laurel"} / laurel_memory_limit_bytes > 0.9
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Node {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelmemoryhigh"

      - alert: LaurelWebhooksFailing
        expr: max by (cluster) (laurel_faults{kind="webhooks"}) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Webhooks are failing for most tenants, or for the operator's own."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelwebhooksfailing"

      - alert: LaurelPaymentsFailing
        expr: max by (cluster) (laurel_faults{kind="payments"}) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "A plan can't be bought, or usage isn't reaching Stripe."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelpaymentsfailing"

      - alert: LaurelCertificateEnds
        expr: laurel_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.setting }} of node {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelcertificateends"

      - alert: LaurelVersionsDiffer
        expr: count by (cluster) (count by (cluster, version) (laurel_info)) > 1
        for: 2h
        labels: {severity: ticket}
        annotations:
          summary: "The nodes have {{ $value }} different versions."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelversionsdiffer"

      - alert: LaurelRegionUnreachable
        expr: min by (cluster, region) (laurel_region_reachable) == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Region {{ $labels.region }} can't be reached."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelregionunreachable"

      - alert: LaurelMirrorOld
        expr: max by (cluster, region) (laurel_mirror_age_seconds) > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The mirror of region {{ $labels.region }} is {{ $value | humanizeDuration }} behind."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelmirrorold"

      - alert: LaurelDatabaseChanged
        expr: max by (cluster, kind) (laurel_faults{kind=~"control|history"}) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The {{ $labels.kind }} database has come back empty, older or foreign."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laureldatabasechanged"

      - alert: LaurelLogChanged
        expr: max by (cluster) (laurel_faults{kind="log"}) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The log has come back empty, older or foreign."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurellogchanged"

      - alert: LaurelClockWrong
        expr: laurel_faults{kind="clocks"} > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Node {{ $labels.instance }} has found a wrong clock, or data that is ahead of its clock."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelclockwrong"

      - alert: LaurelLinkBroken
        expr: max by (cluster) (laurel_faults{kind="network"}) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Two nodes or log servers are alive, but can't reach each other."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurellinkbroken"

      - alert: LaurelNeedsAttention
        expr: max by (cluster, kind) (laurel_faults{kind=~"configuration|mail|jobs"}) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A node has a fault of kind {{ $labels.kind }} that a person must fix."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelneedsattention"

      - alert: LaurelSettingsDiffer
        expr: max by (cluster) (laurel_faults{kind="settings"}) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The nodes disagree on settings that must be the same."
          runbook_url: "{{ $externalLabels.docs }}/operate/runbooks#laurelsettingsdiffer"
