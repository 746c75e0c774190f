{{/* The pod of a node or a gateway. Takes the root and the component. */}}
{{- define "laurel.laureld" -}}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $isGateway := eq (last .) "gateway" }}
{{- $scheme := ternary "HTTP" "HTTPS" (empty $values.tls.secret) -}}
metadata:
  labels: {{ include "laurel.selector" . }}
  # Settings are read at the start, so a change must restart the pods.
  annotations: {checksum/config: {{ print (include "laurel.settings" $root) (toJson $values.objects.config) | sha256sum | quote }}}
spec:
  {{- include "laurel.pod" . | nindent 2 }}
  terminationGracePeriodSeconds: {{ add 15 (get (include "laurel.settings" $root | fromYaml) "shutdown-seconds") }}
  containers:
    - name: laurel
      image: {{ include "laurel.image" $root }}
      imagePullPolicy: {{ $values.image.pullPolicy }}
      securityContext: {{ include "laurel.confined" . }}
      resources: {{ ternary $values.gateways.resources $values.resources $isGateway | toJson }}
      env:
        {{- include "laurel.variables" $root | nindent 8 }}
        {{- if $isGateway }}
        - {name: LAUREL_CLUSTER_WEIGHT, value: "0"}
        {{- else if $values.cluster.enabled }}
        - name: LAUREL_CLUSTER_LOG_CREATE_ONCE
          valueFrom: {configMapKeyRef: {name: {{ include "laurel.name" $root }}-log, key: create-log, optional: true}}
        {{- end }}
      {{- with compact (list $values.backup.secret $values.dashboard.secret) }}
      envFrom: [{{ range . }}{secretRef: {name: {{ quote . }}}}, {{ end }}]
      {{- end }}
      ports:
        - {name: http, containerPort: 8080}
        - {name: metrics, containerPort: 9464}
        {{- if $values.redis.enabled }}
        - {name: redis, containerPort: 6379}
        {{- end }}
        {{- if $values.dashboard.host }}
        - {name: dashboard, containerPort: 8082}
        {{- end }}
      {{- /* No port is open during a restore, which gets a day. */}}
      {{- $attempts := ternary 300 43200 (empty $values.backup.restoreFrom) }}
      # Has it opened its files and the log? Does it answer at all? Does it serve leaderboards?
      startupProbe: {tcpSocket: {port: http}, periodSeconds: 2, failureThreshold: {{ $attempts }}}
      livenessProbe: {httpGet: {port: http, path: /healthz, scheme: {{ $scheme }}}, timeoutSeconds: 5, failureThreshold: 6}
      readinessProbe: {httpGet: {port: http, path: /readyz, scheme: {{ $scheme }}}, periodSeconds: 2, timeoutSeconds: 2}
      volumeMounts:
        - {name: data, mountPath: /var/lib/laurel}
        - {name: config, mountPath: /etc/laurel/config, readOnly: true}
        {{- if $values.cluster.enabled }}
        - {name: cluster, mountPath: /etc/laurel/cluster, readOnly: true}
        {{- end }}
        {{- if $values.postgres.authority }}
        - {name: postgres, mountPath: /etc/laurel/postgres, readOnly: true}
        {{- end }}
        {{- if $values.tls.secret }}
        - {name: tls, mountPath: /etc/laurel/tls, readOnly: true}
        {{- end }}
        {{- if $values.backup.claim }}
        - {name: backup, mountPath: /var/backups/laurel}
        {{- end }}
  volumes:
    - {name: config, configMap: {name: {{ include "laurel.name" $root }}}}
    {{- if $values.cluster.enabled }}
    - {name: cluster, secret: {secretName: {{ include "laurel.secretName" $root | quote }}}}
    {{- end }}
    {{- with $values.postgres.authority }}
    - {name: postgres, secret: {secretName: {{ quote . }}, items: [{key: ca.crt, path: ca.crt}]}}
    {{- end }}
    {{- with $values.backup.claim }}
    - {name: backup, persistentVolumeClaim: {claimName: {{ quote . }}}}
    {{- end }}
    {{- with $values.tls.secret }}
    - {name: tls, secret: {secretName: {{ quote . }}}}
    {{- end }}
    {{- if $isGateway }}
    - {name: data, emptyDir: {}}
    {{- end }}
{{- end }}

{{/* The settings that are secret, or that the pod's ports and volumes depend on. */}}
{{- define "laurel.variables" -}}
{{- $secret := include "laurel.secretName" . }}
{{- $any := ternary "[::]" "0.0.0.0" .Values.ipv6 -}}
- {name: LAUREL_CONFIG, value: /etc/laurel/config/laurel.yaml}
- {name: LAUREL_DATA_DIR, value: /var/lib/laurel}
- {name: LAUREL_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- {name: LAUREL_HTTP, value: "{{ $any }}:8080"}
- {name: LAUREL_ADMIN, value: {{ .Values.config.admin | default "127.0.0.1:8081" | quote }}}
- {name: LAUREL_TELEMETRY, value: "{{ $any }}:9464"}
- {name: LAUREL_REDIS, value: {{ ternary (print $any ":6379") "off" .Values.redis.enabled | quote }}}
- {{ include "laurel.fromSecret" (list "LAUREL_PEPPER" $secret "pepper") }}
- {{ include "laurel.fromSecret" (list "LAUREL_KEYS_SEED" $secret "keys-seed") }}
{{- if .Values.dashboard.host }}
- {name: LAUREL_DASHBOARD, value: "{{ $any }}:8082"}
{{- end }}
{{- with .Values.backup.location }}
- {name: LAUREL_BACKUP, value: {{ quote . }}}
{{- end }}
{{- with .Values.backup.restoreFrom }}
- {name: LAUREL_RESTORE_FROM, value: {{ quote . }}}
{{- end }}
{{- with .Values.backup.restoreAt }}
- {name: LAUREL_RESTORE_AT, value: {{ quote . }}}
{{- end }}
{{- if .Values.tls.secret }}
- {name: LAUREL_TLS_CERTIFICATE, value: /etc/laurel/tls/tls.crt}
- {name: LAUREL_TLS_KEY, value: /etc/laurel/tls/tls.key}
{{- end }}
{{- if .Values.postgres.authority }}
- {name: PGSSLROOTCERT, value: /etc/laurel/postgres/ca.crt}
{{- end }}
{{- with .Values.postgres.secret }}
- {{ include "laurel.fromSecret" (list "LAUREL_CONTROL" . $.Values.postgres.key) }}
{{- if not (hasKey $.Values.config "history") }}
- {{ include "laurel.fromSecret" (list "LAUREL_HISTORY" . $.Values.postgres.key) }}
{{- end }}
{{- end }}
{{- if .Values.cluster.enabled }}
{{- $own := ternary "[$(POD_IP)]" "$(POD_IP)" .Values.ipv6 }}
# Addresses, because caches keep a pod's name at its old address for half a minute.
- {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
- {name: LAUREL_CLUSTER_GOSSIP, value: "{{ $own }}:7946"}
- {name: LAUREL_CLUSTER_LISTEN, value: "{{ $own }}:7947"}
# Pods have this label from Kubernetes 1.35 on. Without it all are in one zone.
- {name: POD_ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
- {name: LAUREL_CLUSTER_ZONE, value: "@$(POD_ZONE)"}
{{- with $log := ternary $secret .Values.nats.secret .Values.nats.embedded }}
{{- range list "log-user" "log-password" "log-system-user" "log-system-password" }}
- {{ include "laurel.fromSecret" (list (print "LAUREL_CLUSTER_" (upper . | replace "-" "_")) $log .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
