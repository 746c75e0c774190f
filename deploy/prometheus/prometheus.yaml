# For a node on this machine with telemetry=127.0.0.1:9464. List all nodes of a cluster as targets with the same label.
global:
  scrape_interval: 15s
  evaluation_interval: 30s
  external_labels: {docs: "http://127.0.0.1:8080/docs"}

rule_files: [rules.yaml, alerts.yaml]

scrape_configs:
  - job_name: laurel
    static_configs: &nodes
      - targets: ["127.0.0.1:9464"]
        labels: {cluster: local}
  - job_name: laurel-projects
    metrics_path: /metrics/projects
    scrape_interval: 1m
    static_configs: *nodes
