# Nodes that own shards. More than one need `cluster.enabled`. Don't scale them by load: shards would move back and forth.
replicas: 1

image:
  repository: localhost/laurel
  # Empty: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Laurel's own settings, key by key, as in docs/reference/configuration.md. The chart sets addresses and secrets.
config: {}

# The volume of each node. docs/cluster/kubernetes.md says how to grow it.
storage:
  size: 20Gi
  # Empty: the default class.
  class: ""

# Of each node. Half of the limit is for leaderboards, at most 4 GiB, unless `config` has memory-bytes-max. See `laurel server size`.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# A Secret of your own, instead of the one that the chart makes and keeps. Needed with `helm template` and Argo CD.
secret: ""

# Set it if the first address of a pod is one of IPv6.
ipv6: false

# Whether pods wait for a place in the emptiest of at least three zones (`required`), or take any (`preferred`).
zones: preferred

redis:
  # Serves the Redis protocol at port 6379.
  enabled: false

tls:
  # A Secret of the type kubernetes.io/tls. With it HTTP, Redis and the public dashboard use TLS only.
  secret: ""

postgres:
  # A Secret with the URL of a database for tenants, keys and events. Empty: SQLite on the volume. A cluster needs it.
  secret: ""
  key: uri
  # A Secret with the key ca.crt, which signs the server's certificate. Empty: public authorities, unless the URL has `sslmode`.
  authority: ""

backup:
  # s3://bucket/path, or a directory in /var/backups/laurel with `claim`. Empty: no backup.
  location: ""
  # A Secret whose keys become variables, such as AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and LAUREL_BACKUP_KEY.
  secret: ""
  # A PersistentVolumeClaim to mount at /var/backups/laurel. A cluster needs ReadWriteMany.
  claim: ""
  # The location that a release with empty volumes is restored from. Existing data is never replaced.
  restoreFrom: ""
  # A time such as "2026-11-28T17:05:00Z". Empty: the latest.
  restoreAt: ""

cluster:
  enabled: false
  # Lets new nodes create the log, until the first `helm upgrade`. With `helm template` and Argo CD, turn it off after the first start.
  createLog: true

# The log of a cluster: servers of your own, or three that the chart starts.
nats:
  # host:port of each server, separated by commas.
  url: ""
  # For those: a Secret with the keys log-user, log-password, log-system-user and log-system-password.
  secret: ""
  embedded: false
  image: nats:2.15.1
  # More than twice as much as all streams, which are 3 of 8 GiB unless `config` says otherwise.
  storage:
    size: 60Gi
    class: ""
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}

# Nodes without shards and volumes, which take all clients of a cluster and scale by their use of processors.
gateways:
  enabled: false
  minReplicas: 2
  maxReplicas: 10
  cpuPercent: 60
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}

# It needs config.trusted-proxies.
ingress:
  enabled: false
  class: ""
  host: ""
  tlsSecret: ""

# The dashboard and admin API for customers, at port 8082. It needs config.trusted-proxies.
dashboard:
  # Its public name, which the Ingress serves. Empty: no public dashboard.
  host: ""
  # The Ingress's certificate for that name. Empty: ingress.tlsSecret.
  tlsSecret: ""
  # A Secret whose keys become variables, such as LAUREL_SMTP_PASSWORD, LAUREL_OIDC_CLIENT_SECRET and LAUREL_STRIPE_SECRET_KEY.
  secret: ""

# Only pods of this release reach the ports between nodes, and the log.
networkPolicy:
  enabled: true
  # Who reaches HTTP, Redis and the public dashboard, and who reaches metrics, as `from` of a NetworkPolicy. Empty: everybody.
  clients: []
  monitors: []

# A PodMonitor and the alerts, for the Prometheus operator.
monitoring:
  enabled: false
  # Turn it off in further releases: the rules cover all that one Prometheus watches.
  rules: true
  labels: {}

# Changes to any object: first `merge` (maps are merged, all else is replaced), then `patch` (JSON Patch: add, replace, remove).
# The names are nodes, gateways, autoscaler, service, peers, config, secret, serviceAccount, ingress, nodesBudget, gatewaysBudget,
# logCreation, networkPolicy, podMonitor, rules, nats, natsService, natsConfig, natsBudget, natsNetworkPolicy and test.
#
#   objects:
#     service:
#       merge: {spec: {type: LoadBalancer}}
#     nodes:
#       patch: [{op: add, path: /spec/template/spec/containers/0/env/-, value: {name: LAUREL_LOG_LEVEL, value: debug}}]
objects: {}
