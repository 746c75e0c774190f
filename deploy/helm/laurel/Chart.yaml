# Tested against real API servers, and its containers are started with its settings. It never ran on a cluster with kubelets.
apiVersion: v2
name: laurel
description: A leaderboard server with exact ranks, as one node or as a cluster
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.30.0-0"
