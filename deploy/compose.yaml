# Never started: the tests have no Docker engine.
#
# Everything that watches a node on this Linux machine. Grafana is at http://127.0.0.1:3000, first as admin with the password admin.
#
#     docker compose -f deploy/compose.yaml up -d
#     LAUREL_TELEMETRY=127.0.0.1:9464 LAUREL_OTLP=http://127.0.0.1:4318 make run
name: laurel-telemetry
services:
  # These two are in the machine's network, to reach its loopback address.
  prometheus:
    image: prom/prometheus:v3.5.0
    network_mode: host
    command: [--config.file=/etc/laurel/prometheus.yaml, --storage.tsdb.path=/prometheus, "--web.listen-address=127.0.0.1:9090"]
    volumes: ["./prometheus:/etc/laurel:ro", "prometheus:/prometheus"]
  grafana:
    image: grafana/grafana:12.1.0
    network_mode: host
    environment: {GF_SERVER_HTTP_ADDR: 127.0.0.1}
    volumes: ["./grafana:/etc/laurel:ro", "./grafana/provisioning:/etc/grafana/provisioning:ro", "grafana:/var/lib/grafana"]
  collector:
    image: otel/opentelemetry-collector:0.131.0
    command: [--config=/etc/laurel/collector.yaml]
    ports: ["127.0.0.1:4318:4318"]
    volumes: ["./otel:/etc/laurel:ro"]
  loki:
    image: grafana/loki:3.5.0
    command: [-config.file=/etc/laurel/loki.yaml]
    ports: ["127.0.0.1:3100:3100"]
    volumes: ["./loki:/etc/laurel:ro", "loki:/loki"]
  tempo:
    image: grafana/tempo:2.8.0
    command: [-config.file=/etc/laurel/tempo.yaml]
    ports: ["127.0.0.1:3200:3200"]
    volumes: ["./tempo:/etc/laurel:ro", "tempo:/var/tempo"]
volumes: {prometheus: {}, grafana: {}, loki: {}, tempo: {}}
