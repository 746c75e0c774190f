# promtool test rules tests.yaml. Each case lists all alerts that fire after 150 minutes: no other may.
rule_files: [rules.yaml, alerts.yaml]
group_eval_order: [laurel-objectives, laurel-alerts]
evaluation_interval: 1m
tests:
  - name: A tenth of the requests fail
    interval: 1m
    input_series:
      - &up {series: 'up{job="laurel"}', values: 1x200}
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+100x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+10x200}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelRequestsFail"}', value: 1}
          - {labels: '{alertname="LaurelRequestsKeepFailing"}', value: 1}
          - {labels: '{alertname="LaurelFailsQuietly"}', value: 1}
  - name: One in 250 fails
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+1000x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+4x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelRequestsKeepFailing"}', value: 1}
          - {labels: '{alertname="LaurelFailsQuietly"}', value: 1}
  - name: A few of many fail
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+1000x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+0.1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Three requests at night fail
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+0.02x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+0.02x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Few requests fail for hours
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+0.2x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+0.2x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelFailsQuietly"}', value: 1}
  - name: An outage is over
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_requests_total{job="laurel"}', values: 0+100x200}
      - {series: 'laurel_request_failures_total{job="laurel"}', values: 0+100x20 2000x180}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelRequestsKeepFailing"}', value: 1}
          - {labels: '{alertname="LaurelFailsQuietly"}', value: 1}
  - name: Half of the scores are slow
    interval: 1m
    input_series:
      - *up
      - {series: 'http_server_request_duration_seconds_count{job="laurel", http_route="/v1/scores/update", http_response_status_code="200"}', values: 0+100x200}
      - {series: 'http_server_request_duration_seconds_bucket{job="laurel", http_route="/v1/scores/update", http_response_status_code="200", le="0.1"}', values: 0+50x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelScoresSlow"}', value: 1}
          - {labels: '{alertname="LaurelScoresOftenSlow"}', value: 1}
  - name: One score in 25 is slow
    interval: 1m
    input_series:
      - *up
      - {series: 'http_server_request_duration_seconds_count{job="laurel", http_route="/v1/scores/update", http_response_status_code="200"}', values: 0+100x200}
      - {series: 'http_server_request_duration_seconds_bucket{job="laurel", http_route="/v1/scores/update", http_response_status_code="200", le="0.1"}', values: 0+96x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelScoresOftenSlow"}', value: 1}
  - name: One score in 200 is slow
    interval: 1m
    input_series:
      - *up
      - {series: 'http_server_request_duration_seconds_count{job="laurel", http_route="/v1/scores/update", http_response_status_code="200"}', values: 0+1000x200}
      - {series: 'http_server_request_duration_seconds_bucket{job="laurel", http_route="/v1/scores/update", http_response_status_code="200", le="0.1"}', values: 0+995x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Three scores at night are slow
    interval: 1m
    input_series:
      - *up
      - {series: 'http_server_request_duration_seconds_count{job="laurel", http_route="/v1/scores/update", http_response_status_code="200"}', values: 0+0.02x200}
      - {series: 'http_server_request_duration_seconds_bucket{job="laurel", http_route="/v1/scores/update", http_response_status_code="200", le="0.1"}', values: 0+0.0x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A node is gone
    interval: 1m
    input_series:
      - {series: 'up{job="laurel"}', values: 1x140 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelDown"}', value: 1}
  - name: A node is not ready
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_ready{job="laurel"}', values: 0x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelDown"}', value: 1}
  - name: A node is stuck
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_stuck_threads{job="laurel"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelDown"}', value: 1}
  - name: A node restarts
    interval: 1m
    input_series:
      - {series: 'up{job="laurel"}', values: 1x148 0 0 1x50}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A log fills
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_log_bytes{job="laurel"}', values: 700+1x200}
      - {series: 'laurel_log_limit_bytes{job="laurel"}', values: 1000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelLogFull"}', value: 1}
  - name: A log is nearly full and stays so
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_log_bytes{job="laurel"}', values: 930x200}
      - {series: 'laurel_log_limit_bytes{job="laurel"}', values: 1000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelLogFull"}', value: 1}
  - name: A log grows towards its usual cut
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_log_bytes{job="laurel"}', values: 0+4x200}
      - {series: 'laurel_log_limit_bytes{job="laurel"}', values: 1000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A log is large and level
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_log_bytes{job="laurel"}', values: 850x200}
      - {series: 'laurel_log_limit_bytes{job="laurel"}', values: 1000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A shard is quarantined
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_shards{job="laurel", state="owned"}', values: 7x200}
      - {series: 'laurel_shards{job="laurel", state="quarantined"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelShardQuarantined"}', value: 1}
  - name: A shard has no owner
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_shards{job="laurel", state="owned"}', values: 7x200}
      - {series: 'laurel_shards{job="laurel", state="followed"}', values: 1x200}
      - {series: 'laurel_shards{job="laurel", state="quarantined"}', values: 0x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelShardsUnowned"}', value: 1}
  - name: A shard changes its owner
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_shards{job="laurel", state="owned"}', values: 8x149 7 8x50}
      - {series: 'laurel_shards{job="laurel", state="followed"}', values: 0x149 1 0x50}
      - {series: 'laurel_shards{job="laurel", state="quarantined"}', values: 0x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: The history stands still
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_reader_lag_seconds{job="laurel"}', values: 0+60x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelReaderBehind"}', value: 1}
  - name: The history is a minute behind
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_reader_lag_seconds{job="laurel"}', values: 60x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Checkpoints fail
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_checkpoint_age_seconds{job="laurel"}', values: 0+60x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelCheckpointOld"}', value: 1}
  - name: Checkpoints are taken
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_checkpoint_age_seconds{job="laurel"}', values: 59x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A certificate has a week
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_certificate_expiry_timestamp_seconds{job="laurel"}', values: 604800x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelCertificateEnds"}', value: 1}
  - name: A certificate has a month
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_certificate_expiry_timestamp_seconds{job="laurel"}', values: 2592000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: An upgrade was left halfway
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_info{job="laurel", version="1"}', values: 1x200}
      - {series: 'laurel_info{job="laurel", version="2"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelVersionsDiffer"}', value: 1}
  - name: An upgrade is under way
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_info{job="laurel", version="1"}', values: 1x200}
      - {series: 'laurel_info{job="laurel", version="2"}', values: _x120 1x80}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A server of the log is away
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_log_replicas_missing{job="laurel", log="LRL-a-0"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelLogServerDown"}', value: 1}
  - name: Postgres restarts, and later stays down
    interval: 1m
    input_series:
      - *up
      - series: 'db_client_operation_duration_seconds_count{job="laurel", db_system_name="postgresql", error_type="_OTHER"}'
        values: 0x99 40x39 40+240x20
    promql_expr_test:
      - {expr: *firing, eval_time: 105m, exp_samples: []}
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelPostgresDown"}', value: 1}
  - name: The history is near its limit now and then
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_history_near_limit{job="laurel"}', values: 0x145 1 0 1 0 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelHistoryNearLimit"}', value: 1}
  - name: The history has caught up
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_history_near_limit{job="laurel"}', values: 1x100 0x100}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A project's idempotency keys near their limit
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_idempotency_limit_used{job="laurel"}', values: 0.9x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelIdempotencyKeysNearLimit"}', value: 1}
  - name: A project's idempotency keys have room
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_idempotency_limit_used{job="laurel"}', values: 0.7x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: The backup has stopped
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_age_seconds{job="laurel", instance="a"}', values: 0+60x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelBackupOld"}', value: 1}
  - name: One node has an outdated view of the backup
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_age_seconds{job="laurel", instance="a"}', values: 0+60x200}
      - {series: 'laurel_backup_age_seconds{job="laurel", instance="b"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: The first backup never completes
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_state{job="laurel", state="missing"}', values: 1x140 0x60}
      - {series: 'laurel_backup_state{job="laurel", state="failing"}', values: 0x140 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelBackupFailing"}', value: 1}
  - name: The bucket fails briefly
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_state{job="laurel", state="failing"}', values: 0x145 1x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: The backup is damaged
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_state{job="laurel", state="damaged"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelBackupDamaged"}', value: 1}
  - name: No backup is configured
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_backup_state{job="laurel", state="off"}', values: 1x200}
      - {series: 'laurel_backup_state{job="laurel", state="damaged"}', values: 0x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Both databases come back empty
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="control"}', values: 1x200}
      - {series: 'laurel_faults{job="laurel", kind="history"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelDatabaseChanged"}', value: 2}
  - name: The log comes back older
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="log"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelLogChanged"}', value: 1}
  - name: A clock jumps
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="clocks"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelClockWrong"}', value: 1}
  - name: Faults have been fixed
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="control"}', values: 1x140 0x60}
      - {series: 'laurel_faults{job="laurel", kind="log"}', values: 1x140 0x60}
      - {series: 'laurel_faults{job="laurel", kind="clocks"}', values: 1x140 0x60}
      - {series: 'laurel_faults{job="laurel", kind="settings"}', values: 1x140 0x60}
      - {series: 'laurel_faults{job="laurel", kind="webhooks"}', values: 1x140 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A node has other settings
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="settings"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelSettingsDiffer"}', value: 1}
  - name: A link is broken, and a node has the wrong pepper
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="network"}', values: 1x200}
      - {series: 'laurel_faults{job="laurel", kind="configuration"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelLinkBroken"}', value: 1}
          - {labels: '{alertname="LaurelNeedsAttention"}', value: 1}
  - name: A setting is being rolled out
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="settings"}', values: 0x135 1x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: A region is lost
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_region_reachable{job="laurel", region="eu"}', values: 0x200}
      - {series: 'laurel_mirror_age_seconds{job="laurel", region="eu"}', values: 0+60x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelRegionUnreachable"}', value: 1}
          - {labels: '{alertname="LaurelMirrorOld"}', value: 1}
  - name: A region misses one probe
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_region_reachable{job="laurel", region="eu"}', values: 1x149 0 1}
      - {series: 'laurel_mirror_age_seconds{job="laurel", region="eu"}', values: 1x149 60 1}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Memory is nearly used up
    interval: 1m
    input_series:
      - *up
      - {series: 'process_memory_usage_bytes{job="laurel"}', values: 95x200}
      - {series: 'laurel_memory_limit_bytes{job="laurel"}', values: 100x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelMemoryHigh"}', value: 1}
  - name: Memory peaks briefly
    interval: 1m
    input_series:
      - *up
      - {series: 'process_memory_usage_bytes{job="laurel"}', values: 70x148 95 95 70}
      - {series: 'laurel_memory_limit_bytes{job="laurel"}', values: 100x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
  - name: Stripe rejects the key
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="payments"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelPaymentsFailing"}', value: 1}
  - name: No webhook gets out
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="webhooks"}', values: 1x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="LaurelWebhooksFailing"}', value: 1}
  - name: One tenant's endpoint is dead
    interval: 1m
    input_series:
      - *up
      - {series: 'laurel_faults{job="laurel", kind="webhooks"}', values: 0x200}
      - {series: 'laurel_webhook_attempts_total{job="laurel", result="failed"}', values: 0+1000x200}
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []
