# An example of the file of all regions and of the leaderboards' home regions. Every node of every region needs the same file
# (`regions-file`), and the name of its own region (`region`). See docs/cluster/regions.md.
version: 1

# Add one with each change of homes. A node that learns of a higher epoch refuses requests until it has that file too.
epoch: 1

regions:
  # Each region is a complete cluster, with its own NATS servers, gossip and nodes. `cluster` is its name, which differs in each region.
  - name: eu
    cluster: prod-eu
    # Addresses for calls of other regions (`region-listen`). The one with the lowest latency is used.
    gateways: ["gw-1.eu.laurel.example:7950", "gw-2.eu.laurel.example:7950"]
    # The JetStream domain of its NATS servers, needed if other regions mirror its log (`region-mirrors`).
    log_domain: eu
  - name: us
    cluster: prod-us
    gateways: ["gw-1.us.laurel.example:7950", "gw-2.us.laurel.example:7950"]
    log_domain: us

homes:
  # The home of leaderboards that match no rule.
  default: eu
  # The first match decides. A pattern is a name, or a prefix followed by *. A missing pattern matches everything.
  rules:
    - {project: "acme-*", leaderboard: "eu-*", home: eu}
    - {project: "acme-*", home: us}
    - {leaderboard: "us-finals", home: us}

# These are the defaults.
measuring:
  interval_ms: 1000
  smoothing: 0.2
  hysteresis: 0.2
  hysteresis_ms: 5
  failures: 3

# Only an operator can promote a region.
failover: {policy: manual}
