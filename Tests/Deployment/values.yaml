# Sets of values for the chart. rendered.txt has what each changes, beside `one` or `cluster`.
one: {}
stopped: {replicas: 0}
image: {image: {repository: registry.example/laurel, tag: "1.10", pullPolicy: Always, pullSecrets: [registry]}}
settings: {config: {memory-bytes-max: 17179869184, history: false, trace-ratio: 0.5, trusted-proxies: [10.0.0.0/8], shutdown-seconds: 300}}
storage: {storage: {size: 1Ti, class: fast}, resources: {limits: {memory: 32Gi}}}
redis: {redis: {enabled: true}}
tls: {tls: {secret: site}, redis: {enabled: true}}
postgres: {postgres: {secret: database}}
secret: {secret: ours}
ingress: {ingress: {enabled: true, host: scores.example, class: nginx, tlsSecret: site}, config: {trusted-proxies: [10.0.0.0/8]}}
balanced: {objects: {service: {merge: {spec: {type: LoadBalancer}}}}}
dashboard:
  dashboard: {host: dashboard.scores.example, secret: mail}
  ingress: {enabled: true, host: scores.example, tlsSecret: site}
  config: {trusted-proxies: [10.0.0.0/8]}
open: {networkPolicy: {enabled: false}}
closed: {networkPolicy: {clients: [{podSelector: {matchLabels: {role: game}}}], monitors: [{ipBlock: {cidr: 10.1.0.0/16}}]}}
monitored: {monitoring: {enabled: true, labels: {release: prometheus}}}
backup: {backup: {location: "s3://backups/game", secret: bucket}}
restored: {backup: {claim: backups, restoreFrom: /var/backups/laurel/game, restoreAt: "2026-11-28T17:05:00Z"}}
merged:
  objects:
    service: {merge: {metadata: {annotations: {note: "a: {{ b }}"}}, spec: {type: NodePort}}}
    peers: {merge: {spec: {publishNotReadyAddresses: false}}}
patched:
  objects:
    nodes:
      patch:
        - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: LAUREL_LOG_LEVEL, value: debug}}
        - {op: add, path: /spec/template/metadata/labels/a.example~1b, value: c}
        - {op: replace, path: /spec/template/spec/containers/0/livenessProbe/failureThreshold, value: 9}
        - {op: remove, path: /spec/template/spec/topologySpreadConstraints/1}
cluster: &cluster {replicas: 3, cluster: {enabled: true}, nats: {embedded: true}, postgres: {secret: database}}
cluster-own-log: {<<: *cluster, nats: {url: "nats://a:4222,b:4222,c:4222", secret: log}}
cluster-zones: {<<: *cluster, replicas: 9, zones: required, cluster: {enabled: true, createLog: false}}
cluster-ipv6: {<<: *cluster, ipv6: true}
cluster-gateways: {<<: *cluster, gateways: {enabled: true}, postgres: {secret: database, authority: database}}
