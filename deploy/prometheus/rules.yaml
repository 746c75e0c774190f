# What the alerts of the two objectives are made of. Targets have the job laurel and a label cluster.
groups:
  - name: laurel-objectives
    rules:
      # Each node by itself, so that a restart looks like one.
      - record: laurel:objective_requests:total
        expr: laurel_requests_total
        labels: {objective: availability}
      - record: laurel:objective_misses:total
        expr: laurel_request_failures_total
        labels: {objective: availability}
      - record: laurel:objective_requests:total
        expr: http_server_request_duration_seconds_count{http_route="/v1/scores/update", http_response_status_code="200", job="laurel"}
        labels: {objective: latency}
      - record: laurel:objective_misses:total
        expr: |
          http_server_request_duration_seconds_count{http_route="/v1/scores/update", http_response_status_code="200", job="laurel"}
          - ignoring (le) http_server_request_duration_seconds_bucket{le="0.1"}
        labels: {objective: latency}

      - record: laurel:objective_requests:increase5m
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[5m]))
      - record: laurel:objective_misses:ratio5m
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[5m])) / laurel:objective_requests:increase5m

      - record: laurel:objective_requests:increase30m
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[30m]))
      - record: laurel:objective_misses:ratio30m
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[30m])) / laurel:objective_requests:increase30m

      - record: laurel:objective_requests:increase1h
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[1h]))
      - record: laurel:objective_misses:ratio1h
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[1h])) / laurel:objective_requests:increase1h

      - record: laurel:objective_requests:increase2h
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[2h]))
      - record: laurel:objective_misses:ratio2h
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[2h])) / laurel:objective_requests:increase2h

      - record: laurel:objective_requests:increase6h
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[6h]))
      - record: laurel:objective_misses:ratio6h
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[6h])) / laurel:objective_requests:increase6h

      - record: laurel:objective_requests:increase1d
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[1d]))
      - record: laurel:objective_misses:ratio1d
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[1d])) / laurel:objective_requests:increase1d

      - record: laurel:objective_requests:increase3d
        expr: sum by (cluster, objective) (increase(laurel:objective_requests:total[3d]))
      - record: laurel:objective_misses:ratio3d
        expr: sum by (cluster, objective) (increase(laurel:objective_misses:total[3d])) / laurel:objective_requests:increase3d
