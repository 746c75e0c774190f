# What all nodes of one.yaml and cluster.yaml have.
services:
  node:
    image: ${IMAGE:-localhost/laurel:0.4.0}
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    # Longer than shutdown-seconds.
    stop_grace_period: 40s
    # See backup.env.example.
    env_file: [{path: backup.env, required: false}]
    environment:
      LAUREL_REDIS: 0.0.0.0:6379
      # Only the project's own network and this machine's loopback address reach it.
      LAUREL_ADMIN: 0.0.0.0:8081
      LAUREL_ADMIN_INSECURE: "true"
