# Never started: the tests have no Grafana.
apiVersion: 1
providers:
  - name: Laurel
    type: file
    options: {path: /etc/laurel/dashboards}
