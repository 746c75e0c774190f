# Never started: the tests have no collector.
receivers:
  otlp:
    protocols:
      http: {endpoint: "0.0.0.0:4318"}
exporters:
  otlphttp/tempo: {endpoint: "http://tempo:4318"}
  otlphttp/loki: {endpoint: "http://loki:3100/otlp"}
  # Prometheus reads the same metrics from the node.
  nop:
service:
  pipelines:
    traces: {receivers: [otlp], exporters: [otlphttp/tempo]}
    logs: {receivers: [otlp], exporters: [otlphttp/loki]}
    metrics: {receivers: [otlp], exporters: [nop]}
