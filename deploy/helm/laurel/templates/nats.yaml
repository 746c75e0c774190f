{{- if .Values.nats.embedded }}
{{- range list "nats" "natsService" "natsConfig" "natsBudget" }}{{ include "laurel.object" (list $ . "-nats") }}{{ end }}
{{- if .Values.networkPolicy.enabled }}{{ include "laurel.object" (list . "natsNetworkPolicy" "-nats") }}{{ end }}
{{- end }}

{{- define "laurel.natsBudget" }}{{ include "laurel.budget" (list . "nats") }}{{ end }}

{{- define "laurel.natsConfig" }}
{{- $login := "\ncluster {\n    authorization { user: route, password: $LAUREL_NATS_ROUTE_PASSWORD }" }}
apiVersion: v1
kind: ConfigMap
data:
  server.conf: {{ .Files.Get "files/server.conf" | replace "\ncluster {" $login | toJson }}
{{- end }}

{{- define "laurel.natsService" }}
apiVersion: v1
kind: Service
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "laurel.selector" (list . "nats") }}
  ports: [{name: clients, port: 4222}, {name: routes, port: 6222}]
{{- end }}

{{- define "laurel.natsNetworkPolicy" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
spec:
  podSelector: {matchLabels: {{ include "laurel.selector" (list . "nats") }}}
  policyTypes: [Ingress]
  ingress:
    - {ports: [{port: 4222}], from: [{podSelector: {matchLabels: {{ include "laurel.selector" (list . "") }}}}]}
    - {ports: [{port: 6222}], from: [{podSelector: {matchLabels: {{ include "laurel.selector" (list . "nats") }}}}]}
{{- end }}

{{- define "laurel.nats" }}
{{- $name := print (include "laurel.name" .) "-nats" }}
{{- $routes := list }}
{{- range until 3 }}{{ $routes = append $routes (printf "nats://route:$(ROUTE_PASSWORD)@%s-%d.%s:6222" $name . $name) }}{{ end }}
apiVersion: apps/v1
kind: StatefulSet
spec:
  replicas: 3
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  # Time to catch up. The server would tell only at its monitoring port, which docs/cluster/nats.md advises against.
  minReadySeconds: 60
  selector: {matchLabels: {{ include "laurel.selector" (list . "nats") }}}
  template:
    metadata:
      labels: {{ include "laurel.selector" (list . "nats") }}
      annotations: {checksum/config: {{ print (include "laurel.natsConfig" .) (toJson .Values.objects.natsConfig) | sha256sum | quote }}}
    spec:
      {{- include "laurel.pod" (list . "nats") | nindent 6 }}
      containers:
        - name: nats
          image: {{ quote .Values.nats.image }}
          args: [--config, /etc/laurel/server.conf]
          securityContext: {{ include "laurel.confined" . }}
          resources: {{ toJson .Values.nats.resources }}
          env:
            # The server parses these values, so texts have quotes.
            {{- range list "USER" "PASSWORD" "SYSTEM_USER" "SYSTEM_PASSWORD" "ROUTE_PASSWORD" }}
            - {{ include "laurel.fromSecret" (list . (include "laurel.secretName" $) (print "log-" (lower . | replace "_" "-"))) }}
            - {name: LAUREL_NATS_{{ . }}, value: '"$({{ . }})"'}
            {{- end }}
            - {name: LAUREL_NATS_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: LAUREL_NATS_LISTEN, value: '"0.0.0.0:4222"'}
            - {name: LAUREL_NATS_CLUSTER_LISTEN, value: '"0.0.0.0:6222"'}
            - {name: LAUREL_NATS_ROUTES, value: {{ toJson $routes | squote }}}
            - {name: LAUREL_NATS_STORE, value: '"/data"'}
            - {name: LAUREL_NATS_STORE_BYTES, value: "{{ div (include "laurel.bytes" .Values.nats.storage.size) 2 }}"}
          readinessProbe: {tcpSocket: {port: 4222}}
          volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /etc/laurel, readOnly: true}]
      volumes: [{name: config, configMap: {name: {{ $name }}}}]
  volumeClaimTemplates:
    - {{ include "laurel.claim" .Values.nats.storage | nindent 6 }}
{{- end }}
